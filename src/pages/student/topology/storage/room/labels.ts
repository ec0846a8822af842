/** The names on the parts, shortened so that those of one kind can still be told apart. */
import { couldMean, distinctName } from '../../../../../text/distinct-name';
import { textWidth } from '../../../../../text/width';
import { shortIqn } from '../layout/doors';
import type { Part } from '../layout/parts';

const FONT_SIZE = 14;
/** A narrower volume has no room for its name. */
export const NAMED_FROM = 40;

/** What a part's border, padding and glyph take of its width. The font is a little narrower than its estimate. */
const MARGINS: Partial<Record<Part['kind'], number>> = {
  layer: 2,
  target: 24,
  door: 6,
  area: 18,
  volume: 8,
  file: 6,
  owner: 20,
};

function nameOf(part: Part): string {
  switch (part.kind) {
    case 'layer':
      return part.layer.name;
    case 'target':
      return shortIqn(part.target.name);
    case 'door':
      return part.label;
    case 'area':
      return part.area.group ? part.area.group.name || 'PV' : '';
    case 'volume':
      return part.volume.name || part.volume.content;
    case 'file':
    case 'owner':
      return part.name;
    default:
      return '';
  }
}

/** A volume would also tell its file system, and a path loses whole directories before letters. */
function wholeForms(part: Part, name: string): string[] {
  if (part.kind === 'volume' && part.volume.name && part.volume.content) return [`${name} · ${part.volume.content}`];

  const names = name.split('/');
  return [name, ...names.slice(2).map((_, at) => `…/${names.slice(at + 2).join('/')}`)];
}

const sortOf = (part: Part): string => (part.kind === 'layer' ? `${part.kind} ${part.layer.kind}` : part.kind);

export function labelOf(part: Part, all: readonly Part[]): string {
  const name = nameOf(part);
  const width = part.box.width - (MARGINS[part.kind] ?? 0);
  const peers = all
    .flatMap((other) => (sortOf(other) === sortOf(part) ? nameOf(other) : []))
    .filter((each) => each !== name);

  const whole = wholeForms(part, name).find(
    (form) => textWidth(form, FONT_SIZE) <= width && !peers.some((peer) => couldMean(form, peer)),
  );
  // The end of a path or of a volume's name tells more than its start.
  return (
    whole ??
    distinctName(name, peers, width, FONT_SIZE, part.kind === 'layer' || part.kind === 'volume' ? 'end' : 'start')
  );
}
