/** The names on machines, chips and disks. Beside stacks each has one line, and is shortened if it doesn't fit that. */
import type { PublicView } from '../../../engine/view';
import { distinctName } from '../../../text/distinct-name';
import { shortened } from '../../../text/width';
import { type Chip, hasMark } from './chips';
import type { Unit } from './layout/arrangement';
import { type Layout, unitOf } from './layout/layout';
import { nameWidth } from './layout/name-width';
import type { Scene } from './scene/scene';

/** Below this width a machine has room only for its name. */
export const NARROW = 120;
/** What a card beside stacks, and what stands in it, take of its width. */
export const BESIDE_STACKS = { name: 56, narrowName: 30, pill: 29, mark: 18 } as const;
const FOLDED_LENGTH = 66;

export function chipLabel(chip: Chip, scene: Scene, layout: Layout): string {
  const { label, machine } = chip;
  const width = scene.hasStacks ? unitOf(layout, machine)?.box.width : undefined;
  if (width === undefined) return label;

  const room = width - BESIDE_STACKS.pill - (hasMark(chip) ? BESIDE_STACKS.mark : 0);
  return nameWidth(label, 650) <= room ? label : shortened(label.replace(/-clone$/, ''), room - 18, 14);
}

/** A name that is cut at its end may be that of every node. */
export function machineLabel({ machines }: PublicView, scene: Scene, { key, box: { width }, isFolded }: Unit): string {
  if (!scene.hasStacks) return key;
  if (isFolded) return distinctName(key, Object.keys(machines), FOLDED_LENGTH, 14);

  const [room, fontSize] = width < NARROW ? [width - BESIDE_STACKS.narrowName, 14] : [width - BESIDE_STACKS.name, 16];
  return nameWidth(key, 700, fontSize) <= room ? key : distinctName(key, Object.keys(machines), room, fontSize);
}

export function diskName({ disks }: PublicView, name: string, width = Number.POSITIVE_INFINITY): string {
  const names = disks.map((disk) => disk.name);
  return nameWidth(name, 700) <= width ? name : distinctName(name, names, width, 14);
}
