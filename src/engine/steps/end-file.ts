/** A known end as the text of a file, which is stored with gzip. */
import { recover } from '../../kernel/expected-errors';
import type { World } from '../../world/world';
import { endsInMemory } from './known-ends';
import { withPackedStart, withUnpackedStart } from './packed-start';

export const endText = (key: string, end: World): string => JSON.stringify({ key, end: withPackedStart(end) });

/** Null if it is something else. */
export function endIn(text: string): { readonly key: string; readonly end: World } | null {
  const { key, end } = recover(SyntaxError, null, () => JSON.parse(text)) ?? {};
  return typeof key === 'string' && end ? { key, end: withUnpackedStart(end) } : null;
}

/** Lets replays in this thread go on from an end that the class server has reached. A damaged file only costs time. */
export async function adoptEnd(file: Blob): Promise<void> {
  const unpacked = new Response(file.stream().pipeThrough(new DecompressionStream('gzip')));
  const kept = endIn(await unpacked.text().catch(() => ''));
  if (kept) endsInMemory.set(kept.key, kept.end);
}
