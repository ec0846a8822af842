/** The names on the parts, shortened so that those of one kind can still be told apart. */
import { couldMean, distinctName } from '../../../../../text/distinct-name';
import { hasRoomFor, MARGINS, nameOf } from '../layout/label-room';
import type { Part } from '../layout/parts';

const FONT_SIZE = 14;
/** A narrower part shows its name only if that is whole. */
const SHORTENED_FROM = { layer: 27, other: 40 } as const;

/** A volume would also tell its file system, and a path loses whole directories before letters. */
function wholeForms(part: Part, name: string): string[] {
  if (part.kind === 'volume' && part.volume.name && part.volume.content)
    return [`${name} · ${part.volume.content}`, name];

  const names = name.split('/');
  return [name, ...names.slice(2).map((_, at) => `…/${names.slice(at + 2).join('/')}`)];
}

const sortOf = (part: Part): string => (part.kind === 'layer' ? `${part.kind} ${part.layer.kind}` : part.kind);

export function labelOf(part: Part, all: readonly Part[]): string {
  const name = nameOf(part);
  if (part.kind === 'layer' && part.isStub) return '';

  const width = part.box.width - (MARGINS[part.kind] ?? 0);
  const peers = all
    .flatMap((other) => (sortOf(other) === sortOf(part) ? nameOf(other) : []))
    .filter((each) => each !== name);

  const whole = wholeForms(part, name).find(
    (form) => hasRoomFor(part, form) && !peers.some((peer) => couldMean(form, peer)),
  );
  if (whole !== undefined) return whole;
  if (part.box.width < SHORTENED_FROM[part.kind === 'layer' ? 'layer' : 'other']) return '';

  // The end of a path or of a volume's name tells more than its start.
  return distinctName(name, peers, width, FONT_SIZE, part.kind === 'layer' || part.kind === 'volume' ? 'end' : 'start');
}
