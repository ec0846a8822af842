/** Machines side by side: the clients above them, and the cables and the disks below. */
import { equipmentIn, type Scene } from '../scene/scene';
import {
  type Arrangement,
  BASE_HEIGHT,
  beginsIsland,
  type Contents,
  fitCards,
  fitRanges,
  HEADING,
  LABEL_HEIGHT,
  PADDING,
  PERSON,
  PILL_LINE,
  type PlacedClient,
  type PlacedStore,
  type Range,
  railsOf,
  shelfHeight,
  spreadStores,
  type Unit,
} from './arrangement';
import { type Box, bottomOf, centreOf, clamp, type Size, sum } from './geometry';
import { panelOf } from './ports';

const MARGIN = 16;
const LABEL_WIDTH = 112;
const STUB = 42;
const DISK_WIDTH = 156;
/** How much further apart two islands stand. */
const DRIFT = 16;

function cardWidth({ isDetailed, hasServices }: Scene, least: number): Range {
  if (isDetailed) return [200, 290];
  return hasServices ? [Math.max(140, least), Math.max(190, least)] : [120, 156];
}

function cardHeight({ isDetailed, hasServices, hasControllers, sections }: Scene, services: number): Range {
  if (isDetailed) return [70, 170];
  if (hasServices) return [74, 54 + PILL_LINE * clamp(services, 1, 4)];
  return hasControllers || equipmentIn(sections).some(({ kind }) => kind !== 'node') ? [56, 90] : [38, 56];
}

/** The space before each machine. */
function gapsOf({ sections }: Scene): Range[] {
  const isPair = equipmentIn(sections).length === 2;
  return sections.flatMap(({ equipment }, index) =>
    equipment.map((_, at): Range => {
      if (at === 0) return index === 0 ? [0, 0] : [32, 64];
      return equipment.length === 2 ? [36, isPair ? 116 : 80] : [24, 56];
    }),
  );
}

const marginsOf = ({ hasLabels }: Scene) => 2 * MARGIN + (hasLabels ? LABEL_WIDTH : 0);
const widthsOf = (scene: Scene, least: number) => gapsOf(scene).flatMap((gap) => [gap, cardWidth(scene, least)]);

/** The least width that the row needs, and the most that it can use. */
export function rowWidth(scene: Scene, leastCard: number): Range {
  const total = (end: 0 | 1) => marginsOf(scene) + sum(widthsOf(scene, leastCard).map((range) => range[end]));
  return [total(0), total(1)];
}

function placeUnits(scene: Scene, width: number, leastCard: number, top: number, height: number): Unit[] {
  const room = width - marginsOf(scene);
  const sized = fitRanges(widthsOf(scene, leastCard), room);
  const borders = scene.sections.flatMap((section) => section.equipment.map((_, at) => beginsIsland(section, at)));
  const drift = DRIFT / Math.max(1, borders.filter(Boolean).length);
  const gaps = gapsOf(scene).map((gap, at) => sized(gap) + (borders[at] ? drift : 0));
  const card = sized(cardWidth(scene, leastCard));
  const start = marginsOf(scene) - MARGIN + (room - sum(gaps) - gaps.length * card) / 2;

  return equipmentIn(scene.sections).map((equipment, at) => {
    const left = Math.round(start + sum(gaps.slice(0, at + 1)) + at * card);
    // The middle of the edge is left to the disk's line.
    const edge = scene.stores.length > 0 && !scene.hasLabels ? card / 2 : card;
    const panel = panelOf(equipment.machine, scene, scene.hasLabels ? left - MARGIN : left, edge);
    return { ...equipment, ...panel, box: { left, top, width: card, height } };
  });
}

/** The space below the machines and their cables: for the lines to the disks, or else for arrows. */
function stemOf({ stores, clients }: Scene, rails: number): Range {
  if (stores.length + rails === 0 && clients.length > 0) return [40, 56];
  return stores.some(({ kind }) => kind === 'shared') ? [14, 36] : [14, 16];
}

function placeClients({ clients }: Scene, units: readonly Unit[], area: Box): PlacedClient[] {
  const share = area.width / clients.length;
  return clients.map((client, at) => {
    const home = units.find(({ key }) => key === client.home);
    const centre = home ? centreOf(home.box) : area.left + (at + 0.5) * share;
    const box = { left: centre - PERSON / 2, top: PADDING, width: PERSON, height: PERSON };
    const width = home ? home.box.width - PADDING : share / 2 - PERSON / 2;
    return {
      ...client,
      box,
      caption: { left: box.left + PERSON + PADDING, top: 0, width, height: PERSON + 2 * PADDING },
    };
  });
}

function placeStores({ stores }: Scene, units: readonly Unit[], shelf: Box): PlacedStore[] {
  const below = stores.flatMap((store) => {
    const owner = store.kind === 'copy' && units.find(({ key }) => key === store.machine)?.box;
    if (!owner) return [];

    const width = Math.min(DISK_WIDTH, owner.width);
    return { ...store, box: { ...shelf, left: centreOf(owner) - width / 2, width } };
  });
  return below.length === stores.length ? below : spreadStores(stores, shelf);
}

export function arrangeRow(scene: Scene, { width, height }: Size, contents: Contents): Arrangement {
  const { services, floorHeight } = contents;
  const rails = railsOf(scene);
  const railPitch = scene.hasLabels ? LABEL_HEIGHT + 1 : 10;
  const railsHeight = rails.length > 0 ? STUB + (rails.length - 1) * railPitch + 12 : 0;
  const baseHeight = scene.hasControllers ? BASE_HEIGHT + PADDING : 0;
  const titles = scene.hasTitles ? HEADING : 0;

  const sky: Range =
    scene.clients.length > 0 ? [scene.isDetailed ? 100 : 62, scene.stores.length > 0 ? 104 : 128] : [44, 70];
  const card = cardHeight(scene, services);
  const stem = stemOf(scene, rails.length);
  const shelf = shelfHeight(scene);
  const needs = placeUnits(scene, width, contents.cardWidth, 0, 0).map((unit) =>
    contents.cardHeight(unit, unit.box.width),
  );
  const room = height - titles - railsHeight - baseHeight - floorHeight - PADDING;
  const { sized, heights } = fitCards([card], [Math.max(0, ...needs)], [sky, stem, shelf], room);
  const tall = heights[0] as number;

  const top = sized(sky) + titles;
  const edge = top + tall;
  const units = placeUnits(scene, width, contents.cardWidth, top, tall);
  const left = units[0]?.box.left ?? 0;
  const span = { left, width: width + marginsOf(scene) - 2 * MARGIN - 2 * left };
  const shelfBox = { ...span, top: edge + railsHeight + baseHeight + sized(stem), height: sized(shelf) };
  const floor = { ...span, top: bottomOf(shelfBox) + PADDING, height: floorHeight };
  return {
    isRow: true,
    width,
    height: bottomOf(floor),
    units,
    rails: rails.map((rail, at) => {
      const across = edge + STUB + at * railPitch;
      const label = {
        left: left - LABEL_WIDTH,
        top: across - LABEL_HEIGHT / 2,
        width: LABEL_WIDTH,
        height: LABEL_HEIGHT,
      };
      return { ...rail, across, label: scene.hasLabels ? label : undefined };
    }),
    clients: placeClients(scene, units, shelfBox),
    stores: placeStores(scene, units, shelfBox),
    base: scene.hasControllers ? { ...span, top: edge + railsHeight + PADDING, height: BASE_HEIGHT } : undefined,
    floor,
  };
}
