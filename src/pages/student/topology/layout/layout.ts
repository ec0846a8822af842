/** Places a scene in a box: in a row where that fits, and otherwise in a column. */
import type { PublicView } from '../../../../engine/view';
import { arrangePlacement, isPlacementFocus } from '../placement/arrangement';
import type { Section } from '../scene/equipment';
import { equipmentIn, type Scene } from '../scene/scene';
import { serviceMessages } from '../services/messages';
import { replicatedGroupsOf } from '../services/role-groups';
import { type Arrangement, type Contents, PILL_LINE, type Unit } from './arrangement';
import { arrangeColumn } from './column';
import { arrangeFocus } from './focus';
import { clamp, type Size } from './geometry';
import { cardHeightFor, cardWidthFor, essentialChips } from './pills';
import { arrangeRow, rowWidth } from './row';
import { arrangeSiteMap } from './site-map';

export interface Layout extends Arrangement {
  /** At least 1: a large box enlarges the drawing, and a small one gets less detail. */
  readonly scale: number;
  /** The space above it. A row stands in the middle of its box. */
  readonly margin: number;
  readonly fits: boolean;
}

const SCALE_MAX = 2;
/** A narrower box gets a row only for copies or writers, which are compared side by side. */
const ROW_FROM = 480;
/** The sizes from which the drawing is enlarged. They ignore the cluster's state, so that no fault changes the scale. */
const FAIR = { columnWidth: 390, rest: 150, unit: 100, rowHeight: 300, shelf: 160, details: 130 } as const;
const FOCUS: Size = { width: 600, height: 250 };
const SITE_MAP: Size = { width: 420, height: 400 };
const FLOOR = { line: 24, linesMax: 3 } as const;

/** One line is kept for stopped resources even while all run, so that nothing moves when one stops. */
function contentsOf(view: PublicView, scene: Scene, isRow: boolean): Contents {
  const { isDetailed, hasServices, hasFenceDevices } = scene;
  const services = Object.values(view.resources).filter(
    ({ parent, isFenceDevice }) => parent === null && (hasFenceDevices || !isFenceDevice),
  );
  const lines = Math.min(FLOOR.linesMax, 1 + replicatedGroupsOf(view, serviceMessages.en).length);
  const floorHeight = isDetailed ? lines * FLOOR.line : PILL_LINE;
  // In a row, a router's state, its address and its proxy each take a line.
  const pills = isRow && view.roles.routers.length + view.roles.proxies.length > 0 ? 3 : 0;
  // A score's bar and a constraint's arrow are each as wide as two pills.
  const parts = view.mechanism.placement?.parts ?? [];
  const marks = 2 * parts.filter((part) => part === 'scores' || part === 'constraints').length;
  return {
    services: Math.max(services.length + marks, pills),
    floorHeight: hasServices ? floorHeight : 0,
    cardWidth: cardWidthFor(view, scene),
    cardHeight: (equipment, width) => cardHeightFor(essentialChips(view, scene, equipment), equipment, width),
  };
}

const roomIn = ({ width, height }: Size, scale: number): Size => ({
  width: Math.floor(width / scale),
  height: Math.floor(height / scale),
});

function placed(arrangement: Arrangement, room: Size, scale: number): Layout {
  const spare = room.height - arrangement.height;
  return {
    ...arrangement,
    scale,
    margin: arrangement.isRow || arrangement.grounds ? Math.max(0, Math.floor(spare / 2)) : 0,
    fits: spare >= 0,
  };
}

const scaleFor = (size: Size, fair: Size): number =>
  clamp(Math.floor(10 * Math.min(size.width / fair.width, size.height / fair.height)) / 10, 1, SCALE_MAX);

export function layOut(view: PublicView, scene: Scene, size: Size): Layout {
  if (scene.siteMap) {
    const scale = scaleFor(size, SITE_MAP);
    const room = roomIn(size, scale);
    return placed(arrangeSiteMap(scene, scene.siteMap, room, contentsOf(view, scene, false)), room, scale);
  }

  if (scene.focus && scene.focus !== 'orders') {
    const { focus } = scene;
    const arrange = (room: Size) =>
      isPlacementFocus(focus)
        ? arrangePlacement(scene, view.mechanism.placement, room)
        : arrangeFocus(scene, focus, room);

    const least = arrange({ ...size, height: 0 }).height;
    const scale = scaleFor(size, { ...FOCUS, height: Math.max(FOCUS.height, least) });
    const room = roomIn(size, scale);
    return placed(arrange(room), room, scale);
  }

  const [least, most] = rowWidth(scene, cardWidthFor(view, scene));
  const prefersRow = scene.focus === 'orders' || scene.stores.some(({ kind }) => kind === 'copy');
  const isRow = size.width >= least && (prefersRow || (size.width >= ROW_FROM && size.width > size.height));

  const machines = isRow ? FAIR.rowHeight : FAIR.rest + FAIR.unit * equipmentIn(scene.sections).length;
  const fairHeight = machines + (scene.stores.length > 0 ? FAIR.shelf : 0) + (scene.isDetailed ? FAIR.details : 0);
  const largest = Math.min(size.width / (isRow ? (least + most) / 2 : FAIR.columnWidth), size.height / fairHeight);
  const scale = clamp(Math.floor(largest * 10) / 10, 1, SCALE_MAX);

  const room = roomIn(size, scale);
  return placed((isRow ? arrangeRow : arrangeColumn)(scene, room, contentsOf(view, scene, isRow)), room, scale);
}

export const unitOf = ({ units }: Layout, name: string | null | undefined): Unit | undefined =>
  units.find(({ machine }) => machine !== undefined && machine.name === name);

export const unitsIn = ({ units }: Layout, { equipment }: Section): Unit[] =>
  units.filter(({ key }) => equipment.some((each) => each.key === key));
