/** Finds what a picture leaves out or cuts. The lengths are those of the style sheets, and e2e/whole-names.e2e.ts confirms the outcome. */
import type { PublicView } from '../../../../src/engine/view';
import { siteName } from '../../../../src/pages/shared/state/cluster';
import { type Chip, hasMark } from '../../../../src/pages/student/topology/chips';
import {
  type ChosenPicture,
  choosePicture,
  type PictureRoom,
} from '../../../../src/pages/student/topology/choose-picture';
import { chipLabel, diskName, machineLabel } from '../../../../src/pages/student/topology/labels';
import type { Unit } from '../../../../src/pages/student/topology/layout/arrangement';
import { bottomOf, rightOf, sum } from '../../../../src/pages/student/topology/layout/geometry';
import { unitOf } from '../../../../src/pages/student/topology/layout/layout';
import { nameWidth } from '../../../../src/pages/student/topology/layout/name-width';
import { linesFor } from '../../../../src/pages/student/topology/layout/pills';
import { hasLongName } from '../../../../src/pages/student/topology/layout/site-map';
import { isBackground, shownChips } from '../../../../src/pages/student/topology/scene/services';
import { nameOf } from '../../../../src/pages/student/topology/storage/layout/label-room';
import { layOutStorage } from '../../../../src/pages/student/topology/storage/layout/layout';
import { isAboutStorage } from '../../../../src/pages/student/topology/storage/load';
import { labelOf } from '../../../../src/pages/student/topology/storage/room/labels';
import { PANELS } from './panels';

const NAME_MAX = 20;

/** As the workspace draws it. */
export const pictureIn = (view: PublicView, room: PictureRoom): ChosenPicture =>
  choosePicture(view, room, {}, isAboutStorage(view, {}) ? { layOut: layOutStorage, mayScroll: true } : undefined);

function pillWidth(chip: Chip, { scene, layout }: ChosenPicture): number {
  const isQuiet = isBackground(chip) && ['started', 'unpromoted'].includes(chip.state);
  const frame = scene.hasStacks ? 13 : isQuiet && layout.grounds ? 8 : 22;
  return nameWidth(chip.label, isQuiet ? 500 : 650) + frame + (hasMark(chip) ? 18 : 0);
}

/** Whether a card holds these pills, in its tightest spacing. */
function holds(unit: Unit, chips: readonly Chip[], picture: ChosenPicture): boolean {
  const { box, row, padding } = unit;
  if (row)
    return chips.every((chip) => {
      const pill = row.pills.get(chip.key);
      return (
        pill &&
        pill.width >= nameWidth(chip.label, 650) + 14 &&
        rightOf(pill) < box.width &&
        bottomOf(pill) < box.height
      );
    });

  const widths = chips.map((chip) => pillWidth(chip, picture));
  const room = box.width - (picture.scene.hasStacks ? 16 : picture.layout.grounds ? 14 : 25);
  if (unit.isFolded || widths.some((width) => width > room)) return false;
  if (picture.scene.hasStacks) return box.height - (padding?.paddingBottom ?? 0) >= 33 + 25 * chips.length;
  if (box.height < 62) return nameWidth(unit.key, 700, 17) + 44 + sum(widths) + 4 * widths.length <= room;

  return box.height >= (box.height < 76 ? 36 : 42) + 24 * linesFor(widths, room, 4);
}

/** The running groups that are not drawn, or not in sight, with their whole names. */
export function missingGroups(view: PublicView, picture: ChosenPicture, { boxHeight }: PictureRoom): string[] {
  const { scene, layout } = picture;
  const groups = Object.values(view.resources).filter(({ parent, parts }) => parent === null && parts.length > 0);

  return groups.flatMap(({ id, places }) =>
    places.flatMap(({ machine }) => {
      const unit = unitOf(layout, machine);
      const { chips } = shownChips(view, scene, machine, null);
      const chip = chips.find(({ resource }) => resource.id === id);
      const kept = chips.filter(({ resource }, at) => at === 0 || groups.includes(resource));
      const isDrawn = unit && chip && chipLabel(chip, scene, layout) === chip.label && holds(unit, kept, picture);
      return isDrawn && bottomOf(unit.box) * layout.scale <= boxHeight ? [] : `${id} on ${machine}`;
    }),
  );
}

/** The names of machines, sites, services, disks and their parts that are shortened, or wider than their place. */
export function cutNames(view: PublicView, picture: ChosenPicture): string[] {
  const { scene, layout, pieces } = picture;
  const parts = pieces?.parts.filter((part) => nameOf(part) && !(part.kind === 'layer' && part.isStub)) ?? [];
  const machines = layout.units.filter(({ machine }) => machine);

  const isMachineCut = (unit: Unit) =>
    scene.hasStacks ? machineLabel(view, scene, unit) !== unit.key : nameWidth(unit.key, 700, 17) + 62 > unit.box.width;
  const isChipCut = (unit: Unit, chip: Chip) =>
    chipLabel(chip, scene, layout) !== chip.label || pillWidth(chip, picture) + 14 > unit.box.width;

  const cut = [
    ...machines.flatMap((unit) => (isMachineCut(unit) ? unit.key : [])),
    ...machines.flatMap((unit) =>
      shownChips(view, scene, unit.key, null).chips.flatMap((chip) => (isChipCut(unit, chip) ? chip.label : [])),
    ),
    ...[...(layout.grounds ?? [])].flatMap(([site, { width }]) =>
      nameWidth(siteName(site), 700, hasLongName(scene, width) ? 14 : 16) + 16 > width ? siteName(site) : [],
    ),
    ...layout.stores.flatMap(({ disk, inside, box }) =>
      disk && diskName(view, disk.name, inside?.name.width ?? box.width - 14) !== disk.name ? disk.name : [],
    ),
    ...parts.flatMap((part) => (labelOf(part, parts).startsWith(nameOf(part)) ? [] : nameOf(part))),
  ];
  return cut.filter((name) => name.length <= NAME_MAX);
}

/** Empty if every panel shows what runs where, in whole names. */
export const faultsOfPicture = (view: PublicView): string[] =>
  PANELS.flatMap(([panel, room]) => {
    const picture = pictureIn(view, room);
    return [
      ...missingGroups(view, picture, room).map((group) => `${panel}: ${group} is missing`),
      ...cutNames(view, picture).map((name) => `${panel}: ${name} is cut`),
    ];
  });
