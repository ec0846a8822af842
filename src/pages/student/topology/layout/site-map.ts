/** Two sites side by side, each a column of its nodes. The arbitrator stands above them, and the clients below. */
import { siteName } from '../../../shared/state/cluster';
import type { Equipment, Section } from '../scene/equipment';
import { equipmentIn, type Scene } from '../scene/scene';
import type { SiteMap } from '../scene/site-map';
import {
  type Arrangement,
  type Contents,
  fitRanges,
  HEADING,
  PADDING,
  PERSON,
  PILL_LINE,
  type PlacedClient,
  type Range,
  type Unit,
} from './arrangement';
import { type Box, bottomOf, clamp, grown, type Size } from './geometry';
import { roomForName } from './name-width';
import { panelOf } from './ports';

/** From a ground's edge to its machines. */
export const INSET = 8;
const GROUND_WIDTH: Range = [120, 340];
const SITE_GAP: Range = [36, 100];
/** The sites move this close together for the sake of a long name. */
const NARROWEST_GAP = 20;
const TICKET_VOTES = 78;
const ONE_LINE_FROM = 326;
const TITLE_LINE = 28;
const OVERHEAD = { width: 160, gap: 36, height: [28, 46], drop: [14, 44] } as const;
const CLIENT_STEM: Range = [8, 30];

/** A narrow ground has its ticket or its role below its name. */
export const hasTwoLines = ({ width }: Pick<Box, 'width'>): boolean => width < ONE_LINE_FROM;

/** A long name is set smaller, and leaves the votes for its ticket a line of their own. */
export const hasLongName = ({ hasWholeNames, siteMap }: Scene, width: number): boolean =>
  hasWholeNames &&
  equipmentIn(siteMap?.sites ?? []).some(
    ({ site = '' }) =>
      roomForName(siteName(site), 700, 16) + (siteMap?.hasBooth ? TICKET_VOTES : 0) > width - 2 * INSET,
  );

const unitAt = (equipment: Equipment, scene: Scene, box: Box): Unit => ({
  ...equipment,
  ...panelOf(undefined, scene),
  box,
});

/** Side by side in the middle, with room left for the links that leave them at both ends. */
function placeOverhead({ overhead }: SiteMap, scene: Scene, band: Box, leastWidth: number): Unit[] {
  const equipment = equipmentIn(overhead);
  const isCrowded = band.width / equipment.length - OVERHEAD.gap < leastWidth;
  const gap = isCrowded ? NARROWEST_GAP : OVERHEAD.gap;
  const pitch = isCrowded
    ? leastWidth + gap
    : Math.min(Math.max(OVERHEAD.width, leastWidth) + gap, band.width / equipment.length);
  const width = pitch - gap;
  const start = band.left + (band.width - equipment.length * pitch + gap) / 2;

  return equipment.map((each, at) => unitAt(each, scene, { ...band, left: start + at * pitch, width }));
}

/** One client stands below the gap between the sites. Two stand on either side of it, with their captions outside. */
function placeClients({ clients }: Scene, width: number, top: number): PlacedClient[] {
  return clients.map((client, at) => {
    const left = (width - clients.length * PERSON) / 2 + at * PERSON;
    const isBefore = at < clients.length - 1;
    const room = width / 2 - PERSON - PADDING;
    return {
      ...client,
      box: { left, top, width: PERSON, height: PERSON },
      caption: { left: isBefore ? 0 : left + PERSON + PADDING, top, width: room, height: PERSON },
    };
  });
}

export function arrangeSiteMap(scene: Scene, map: SiteMap, size: Size, contents: Contents): Arrangement {
  const { width } = size;
  const across = fitRanges([GROUND_WIDTH, SITE_GAP, GROUND_WIDTH], width - 2 * PADDING);
  const named = Math.min(contents.cardWidth + 2 * INSET, Math.floor((width - NARROWEST_GAP) / 2) - PADDING);
  const groundWidth = Math.max(across(GROUND_WIDTH), named);
  const start = Math.max(PADDING, Math.round((width - 2 * groundWidth - across(SITE_GAP)) / 2));

  const votes = scene.hasVotes ? HEADING : 0;
  const hasVotesLine = map.hasBooth && hasLongName(scene, groundWidth);
  const title = (1 + Number(hasTwoLines({ width: groundWidth })) + Number(hasVotesLine)) * TITLE_LINE + INSET + votes;
  const third = map.overhead.find(({ kind }) => kind === 'cluster');
  const thirdTitle = third ? TITLE_LINE + votes : 0;
  const rows = Math.max(...map.sites.map(({ equipment }) => equipment.length));
  // A figure has room for either the arbitrator or the floor.
  const floorHeight = scene.focus && map.overhead.length > 0 ? 0 : contents.floorHeight;

  const needs = equipmentIn(map.sites).map((each) => contents.cardHeight(each, groundWidth - 2 * INSET));
  const least = Math.max(28, ...needs);
  const card: Range = [least, Math.max(least, 46 + PILL_LINE * clamp(Math.ceil(contents.services / 4), 1, 3))];
  const gap: Range = [scene.hasVotes ? HEADING + 12 : 20, 40];
  const overheadNeed = Math.max(
    0,
    ...equipmentIn(map.overhead).map((each) => contents.cardHeight(each, groundWidth - 2 * INSET)),
  );
  const overheadHeight: Range = overheadNeed > 0 ? [overheadNeed, overheadNeed] : OVERHEAD.height;
  const overhead = map.overhead.length > 0 ? [overheadHeight, OVERHEAD.drop] : [];
  const stem: Range = scene.clients.length > 0 ? CLIENT_STEM : [0, 0];
  const people = scene.clients.length > 0 ? PERSON : 0;
  const column = Array.from({ length: rows }, (_, at) => (at === 0 ? [card] : [gap, card])).flat();
  const fixed = 2 * PADDING + thirdTitle + title + INSET + people + floorHeight;
  const sized = fitRanges([...overhead, ...column, stem], size.height - fixed);

  const band = { left: start, top: PADDING + thirdTitle, width: width - 2 * start, height: sized(overheadHeight) };
  const above = placeOverhead(
    map,
    scene,
    grown(band, -INSET, 0),
    third ? Math.min(contents.cardWidth, groundWidth - 2 * INSET) : 0,
  );
  const top = above.length > 0 ? bottomOf(band) + sized(OVERHEAD.drop) : PADDING;
  const pitch = sized(card) + sized(gap);
  const height = title + rows * pitch - sized(gap) + INSET;

  const grounds = new Map<string, Box>();
  const placeSite = ({ equipment }: Section, side: number): Unit[] => {
    const left = side === 0 ? start : width - start - groundWidth;
    grounds.set(equipment[0]?.site ?? '', { left, top, width: groundWidth, height });

    const box = { left: left + INSET, width: groundWidth - 2 * INSET, height: sized(card) };
    return equipment.map((each, at) => unitAt(each, scene, { ...box, top: top + title + at * pitch }));
  };
  const units = [...map.sites.flatMap(placeSite), ...above];

  const clientsTop = top + height + sized(stem);
  const floor = { left: start, width: width - 2 * start, top: clientsTop + people + PADDING, height: floorHeight };
  return {
    isRow: false,
    width,
    height: bottomOf(floor),
    units,
    grounds,
    rails: [],
    clients: placeClients(scene, width, clientsTop),
    stores: [],
    floor,
  };
}
