/** The room that the machines need to show what runs on them. The lengths are those of resources.css and machines.css. */
import type { PublicView } from '../../../../engine/view';
import { type Chip, hasMark, isGroup, plainId } from '../chips';
import type { Equipment } from '../scene/equipment';
import { equipmentIn, type Scene } from '../scene/scene';
import { shownChips } from '../scene/services';
import { sum } from './geometry';
import { roomForName } from './name-width';

/** A pill's padding and border, and the mark of a state other than started. */
const PILL = { frame: 23, mark: 18, gap: 4, line: 24 } as const;
/** A card's padding and border, and what stands beside its name. A fault adds an emblem and a timer. */
const CARD = { frame: 25, signs: 52, faultSigns: 70, head: 42 } as const;
/** The least heights of a card with its pills beside its name, and with a line of them below it. */
const HEIGHT = { beside: 22, below: 62 } as const;

const pillWidth = (label: string): number => roomForName(label, 650) + PILL.frame;

const chipWidth = (chip: Chip): number => pillWidth(chip.label) + (hasMark(chip) ? PILL.mark : 0);

/** The names of the services, wherever they run, so that no failover changes what is chosen by them. */
export const serviceNames = ({ resources }: PublicView, { hasFenceDevices }: Scene): string[] =>
  Object.values(resources).flatMap(({ id, parent, isFenceDevice }) =>
    parent === null && (hasFenceDevices || !isFenceDevice) ? plainId(id) : [],
  );

/** The least width of a card in which each machine's and each service's name is whole. */
export function cardWidthFor(view: PublicView, scene: Scene): number {
  if (!scene.hasWholeNames) return 0;

  const names = equipmentIn(scene.sections).flatMap(({ machine }) =>
    machine ? roomForName(machine.name, 700, 17) + CARD.signs : [],
  );
  return CARD.frame + Math.max(0, ...names, ...serviceNames(view, scene).map(pillWidth));
}

/** The pills that are never left out of a card: its first, and every group. */
export function essentialChips(view: PublicView, scene: Scene, { key }: Equipment): Chip[] {
  const chips = scene.hasWholeNames ? shownChips(view, scene, key, null).chips : [];
  return chips.filter((chip, at) => at === 0 || isGroup(chip));
}

/** How many lines things of these widths take when they wrap like words. */
export function linesFor(widths: readonly number[], room: number, gap: number): number {
  let lines = 0;
  let free = 0;

  for (const width of widths) {
    if (width > free) [lines, free] = [lines + 1, room];
    free -= width + gap;
  }
  return lines;
}

/** The least height of a card that shows these pills. */
export function cardHeightFor(chips: readonly Chip[], { key }: Equipment, width: number): number {
  if (chips.length === 0) return 0;

  const widths = chips.map(chipWidth);
  const room = width - CARD.frame;
  const head = roomForName(key, 700, 17) + CARD.signs + CARD.faultSigns;
  if (head + sum(widths) + widths.length * PILL.gap <= room) return HEIGHT.beside;

  const lines = linesFor(widths, room, PILL.gap);
  return lines === 1 ? HEIGHT.below : CARD.head + lines * PILL.line;
}
