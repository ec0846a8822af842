/** The name that each part shows, and the width that it needs to show it whole. */
import { nameWidth, roomForName, WHOLE_UP_TO } from '../../layout/name-width';
import type { Part } from './parts';

/** What a part's border, padding and glyph take of its width. */
export const MARGINS: Partial<Record<Part['kind'], number>> = {
  layer: 3,
  target: 24,
  door: 6,
  area: 18,
  volume: 6,
  file: 6,
  owner: 18,
};

const weightOf = (kind: Part['kind']) => (kind === 'volume' || kind === 'owner' ? 650 : 400);

/** What tells apart the names of one organization. */
export const shortIqn = (name: string): string => name.slice(name.lastIndexOf(':') + 1) || name;

export function nameOf(part: Part): string {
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

export const widthFor = (kind: Part['kind'], name: string): number =>
  roomForName(name, weightOf(kind)) + (MARGINS[kind] ?? 0);

export const hasRoomFor = ({ kind, box }: Part, text: string): boolean =>
  nameWidth(text, weightOf(kind)) + (MARGINS[kind] ?? 0) <= box.width + 0.01;

/** Whether a layer lacks room for a name that should be whole. */
export const isLayerCut = (part: Part): boolean =>
  part.kind === 'layer' && !part.isStub && nameOf(part).length <= WHOLE_UP_TO && !hasRoomFor(part, nameOf(part));
