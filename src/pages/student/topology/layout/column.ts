/** Machines one above the other: arrows at their left, cables at their right, the clients above and the disks below. */
import type { Equipment } from '../scene/equipment';
import { equipmentIn, type Scene } from '../scene/scene';
import {
  type Arrangement,
  BASE_HEIGHT,
  beginsIsland,
  type Contents,
  fitCards,
  HEADING,
  LABEL_HEIGHT,
  PADDING,
  PERSON,
  PILL_LINE,
  type PlacedClient,
  type Range,
  railsOf,
  shelfHeight,
  spreadStores,
  type Unit,
} from './arrangement';
import { type Box, bottomOf, centreOf, clamp, grown, rightOf, type Size } from './geometry';
import { panelOf, portLabel, socketsOf } from './ports';

const WIDTH_MAX = { overview: 440, details: 600 } as const;
const GUTTER = 46;
const STUB = 46;
const RAIL_PITCH = 8;
/** Outside the rails, for a client's line. */
const LANE = 20;
/** Two clients stand this far outside the machines, so that an address fits beside each. */
const CLIENT_OVERHANG = 16;
const LETTER = 7;
const SOCKET_PITCH = { min: 7, max: 24 } as const;
const CARD_MIN = 22;
const PILLS_A_LINE = 2.5;

function tallest({ kind, disks, machine, site }: Equipment, scene: Scene, services: number): number {
  if (scene.isDetailed) return { node: 170, array: 100, witness: 76, spare: 40 }[kind];
  if (kind !== 'node') return disks?.length || !machine || (kind === 'witness' && scene.hasVotes) ? 80 : 46;

  // A router needs a line for its state, and the machines behind it are only backends.
  const hasRouters = equipmentIn(scene.sections).some((each) => each.machine?.roles?.includes('keepalived'));
  if (hasRouters && !site) return machine?.roles ? 106 : 46;

  return scene.hasServices ? 54 + PILL_LINE * clamp(Math.ceil(services / PILLS_A_LINE), 1, 3) : 64;
}

function cardHeight(equipment: Equipment, scene: Scene, services: number): Range {
  const sockets = socketsOf(panelOf(equipment.machine, scene)).length;
  return [
    Math.max(CARD_MIN, sockets * SOCKET_PITCH.min),
    Math.max(tallest(equipment, scene, services), sockets * SOCKET_PITCH.max),
  ];
}

/** The space above each machine. Islands move apart, which makes room for the lower one's votes. */
export function gapsOf({ sections, hasTitles, hasVotes, hasLinks, isDetailed }: Scene): Range[] {
  return sections.flatMap((section, index) =>
    section.equipment.map((_, at): Range => {
      if (at === 0) {
        const hasHeading =
          index === 0 || (section.kind === 'cluster' ? hasVotes : section.kind === 'planned' && isDetailed);
        const headings = HEADING * (Number(hasHeading) + Number(hasTitles && section.kind === 'cluster'));
        return index === 0 ? [headings + 4, headings + 10] : [headings + (hasTitles ? 22 : 8), headings + 30];
      }

      const isPair = hasLinks && section.kind !== 'support' && section.equipment.length === 2 && !isDetailed;
      const islandGap = isPair ? 84 : 60;
      if (beginsIsland(section, at)) return [HEADING + 12, isDetailed ? HEADING + 16 : islandGap];
      return isPair ? [20, 68] : [2, isDetailed ? 16 : 30];
    }),
  );
}

function stubOf(scene: Scene): number {
  const ports = scene.hasLabels
    ? equipmentIn(scene.sections).flatMap(({ machine }) => panelOf(machine, scene).ports)
    : [];
  return Math.max(STUB, ...ports.map(({ nic }) => 18 + LETTER * portLabel(nic).length));
}

/** Two clients stand at the ends, with their captions between them, so that each has a side for its line. */
function placeClients({ clients, isDetailed }: Scene, span: Box): PlacedClient[] {
  const area = clients.length > 1 && !isDetailed ? grown(span, CLIENT_OVERHANG, 0) : span;
  const captions = Math.max(1, clients.filter(({ probe }) => probe).length);
  const isCentred = clients.length === 1 && !isDetailed;
  const last = isCentred ? centreOf(area) - PERSON / 2 : rightOf(area) - PERSON;
  const first = clients.length > 1 ? area.left + PERSON : 0;
  const width = (last - first - 2 * PADDING) / captions;

  return clients.map((client, at) => ({
    ...client,
    box: { left: at === clients.length - 1 ? last : area.left, top: PADDING, width: PERSON, height: PERSON },
    caption: { left: first + PADDING + at * width, top: 0, width, height: PERSON + 2 * PADDING },
  }));
}

export function arrangeColumn(scene: Scene, size: Size, contents: Contents): Arrangement {
  const { services, floorHeight } = contents;
  const width = Math.min(size.width, WIDTH_MAX[scene.isDetailed ? 'details' : 'overview']);
  const rails = railsOf(scene);
  const stub = stubOf(scene);
  const edge = width - (rails.length > 0 ? stub + rails.length * RAIL_PITCH + LANE : GUTTER);
  const span = { left: GUTTER, width: edge - GUTTER };

  const labelsTop = PADDING + (scene.clients.length > 0 ? PERSON + PADDING : 0);
  const labelHeight = scene.isDetailed ? LABEL_HEIGHT - 4 : LABEL_HEIGHT;
  const labelsBottom = labelsTop + (scene.hasLabels ? rails.length * labelHeight : 0);
  // The last label shares its line with the first heading.
  const top = Math.max(labelsTop, labelsBottom - (scene.hasTitles ? 0 : HEADING));
  const baseHeight = scene.hasControllers ? BASE_HEIGHT + PADDING : 0;
  const equipment = equipmentIn(scene.sections);
  const gaps = gapsOf(scene);
  const cards = equipment.map((each) => cardHeight(each, scene, services));
  const stem: Range = scene.stores.length > 0 ? [10, 20] : [2, 10];
  const shelf = shelfHeight(scene);
  const needs = equipment.map((each) => contents.cardHeight(each, span.width));
  const room = size.height - top - baseHeight - floorHeight - PADDING;
  const { sized, heights } = fitCards(cards, needs, [...gaps, stem, shelf], room);

  let bottom = top;
  const units = equipment.map((each, at): Unit => {
    const box = { ...span, top: bottom + sized(gaps[at] as Range), height: heights[at] as number };
    bottom = bottomOf(box);
    return { ...each, ...panelOf(each.machine, scene, box.top, box.height), box };
  });

  const shelfBox = { ...span, top: bottom + baseHeight + sized(stem), height: sized(shelf) };
  const floor = { left: PADDING, width: width - 2 * PADDING, top: bottomOf(shelfBox) + PADDING, height: floorHeight };
  const base = { left: GUTTER, width: width - GUTTER - LANE, top: bottom + PADDING, height: BASE_HEIGHT };
  return {
    isRow: false,
    width,
    height: bottomOf(floor),
    units,
    // The outermost rail has the highest label, so that none cross.
    rails: rails.map((rail, at) => ({
      ...rail,
      across: edge + stub + at * RAIL_PITCH,
      label: scene.hasLabels
        ? { ...span, left: GUTTER + stub / 2, top: labelsBottom - (at + 1) * labelHeight, height: labelHeight }
        : undefined,
    })),
    clients: placeClients(scene, shelfBox),
    stores: spreadStores(
      scene.stores,
      scene.stores.length > 1 ? grown({ ...shelfBox, left: 0, width }, -LANE, 0) : shelfBox,
    ),
    base: scene.hasControllers ? base : undefined,
    floor,
  };
}
