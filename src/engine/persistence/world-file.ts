import { gzipSync, strToU8 } from 'fflate';
import { SavedWorldError } from '../../simulation/saved-world';
import { decodeText } from '../../text/decode';
import type { World } from '../../world/world';
import { serializeWorld, WORLD_BYTES_MAX } from './world-size';

export function packWorld(world: World): Uint8Array {
  return gzipSync(strToU8(serializeWorld(world)));
}

/** Returns the text of an exported world, gzipped or plain. Rejects with a message for the user. */
export async function unpackWorld(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const gzipped = bytes[0] === 0x1f && bytes[1] === 0x8b;
  return decodeText(gzipped ? await gunzip(bytes) : bytes);
}

async function gunzip(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')).getReader();
  for (;;) {
    const { value } = await unpacked.read().catch((cause: unknown) => {
      // Each platform words the reason differently, or not at all.
      throw new Error('the file is damaged or incomplete: copy or download it again', { cause });
    });
    if (!value) break;
    parts.push(value);
    size += value.length;
    if (size <= WORLD_BYTES_MAX) continue;
    await unpacked.cancel();
    throw new SavedWorldError('size', 'the file unpacks to more than a world can have');
  }
  return new Uint8Array(await new Blob(parts).arrayBuffer());
}
