import type { PublicView } from '../../../engine/views/view';
import { clusterPicture } from '../../shared/state/cluster';
import { type DiskRows, diskRows } from '../disks/rows';
import { type Card, placeCards } from './cards';
import { type Chip, type More, type Stack, trayOf } from './chips';
import { type Link, linksOf } from './links';
import { type Hull, outlineOf } from './outline';
import type { Point } from './point';
import { RAIL, type Rail, railsOf } from './rails';
import { seat } from './seats';

export interface Scene {
  /** More than the box has where even the smallest cards don't fit: it scrolls. */
  readonly height: number;
  readonly cards: readonly Card[];
  readonly hulls: readonly Hull[];
  readonly links: readonly Link[];
  /** All of them in the picture's coordinates, what is docked to cards and what lies in the tray. */
  readonly chips: readonly Chip[];
  readonly more: readonly More[];
  /** Where what isn't running lies; null when everything runs. */
  readonly tray: { readonly x: number; readonly y: number; readonly width: number; readonly height: number } | null;
  readonly rails: readonly Rail[];
  readonly disks: DiskRows & { readonly top: number };
  readonly columns: readonly { readonly machine: string; readonly x: number; readonly y: number }[];
}

/** What is tried, in the order of preference: the first that shows everything is taken. */
const FORMATS = [
  { rails: true, isLow: false, isClose: false },
  { rails: true, isLow: true, isClose: false },
  { rails: false, isLow: false, isClose: false },
  { rails: false, isLow: true, isClose: false },
  { rails: false, isLow: true, isClose: true },
] as const;
/** The rails are worth showing from this height on. */
const RAILS_FROM = 300;

export interface SceneOptions {
  /** Stays in sight where not everything has room. */
  readonly selected?: string | null;
  /** Width of the words before what isn't running. */
  readonly trayLabel?: number;
}

/** Places everything of a view in a box. */
export function sceneOf(view: PublicView, width: number, height: number, options: SceneOptions = {}): Scene {
  const { islands, outside, hosts } = clusterPicture(view);
  const rows = seat(islands, outside, width);
  const networks = Object.values(view.networks);
  const disks = diskRows(view.disks);
  const tries = FORMATS.filter(({ rails }) => !rails || height >= RAILS_FROM).map((format) => {
    const rowsHeight = (format.rails ? networks.length * RAIL.height : 0) + disks.height;
    const railsHeight = rowsHeight > 0 ? RAIL.head + rowsHeight + 10 : 0;
    const tray = trayOf(view.resources, options.trayLabel ?? 0, width - 24, format.isLow ? 1 : 2);
    const trayHeight = tray.height === 0 ? 0 : tray.height + 10;
    const room = Math.max(0, height - railsHeight - trayHeight);
    const placed = placeCards(view, rows, { ...format, width, height: room, first: options.selected ?? null });
    return { format, tray, trayHeight, ...placed, fits: placed.height <= room };
  });
  const shows = (test: (stack: Stack) => boolean) =>
    tries.find(({ cards, fits }) => fits && cards.every(({ stack }) => test(stack)));
  const best = shows(({ isWhole }) => isWhole) ?? shows(({ more }) => more === null) ?? tries.at(-1);
  if (!best) throw new RangeError('a picture without a format');
  const { format, tray, trayHeight, cards, bands, height: top } = best;
  const machines = [...hosts, ...Object.values(view.machines).filter(({ kind }) => kind === 'guest')].filter(
    ({ nics }) => nics.some(({ network }) => network !== null && network in view.networks),
  );
  const docked = cards.map((card) =>
    moved(card.stack, card.x - card.width / 2, card.y - card.height / 2 + card.face, card.face),
  );
  const lying = moved(tray, 12, top + 5);
  const rails = format.rails ? { networks, machines } : { networks: [], machines: disks.height > 0 ? machines : [] };
  const disksTop = top + trayHeight + RAIL.head + rails.networks.length * RAIL.height;
  return {
    height: Math.max(height, disks.height > 0 ? disksTop + disks.height : top + trayHeight),
    disks: { ...disks, top: disksTop },
    cards,
    hulls: islands.flatMap((island) => outlineOf(island, bands, width)),
    links: linksOf(view, cards, top),
    chips: [...docked, lying].flatMap(({ chips }) => chips),
    more: [...docked, lying].flatMap(({ more }) => more ?? []),
    tray: tray.height === 0 ? null : { x: 6, y: top, width: width - 12, height: trayHeight - 3 },
    ...railsOf(rails.networks, rails.machines, width, top + trayHeight),
  };
}

/** Puts a stack in its place below a card's face of that height; the count of the rest stands in the face. */
function moved(stack: Stack, x: number, y: number, face = 0): Stack {
  const by = <T extends Point>(each: T, up = 0): T => ({ ...each, x: each.x + x, y: each.y + y - up });
  const up = face === 0 ? 0 : face - (face < 40 ? 2 : 5);
  return {
    ...stack,
    chips: stack.chips.map((chip) => by(chip)),
    more: stack.more && by(stack.more, stack.more.inFace ? up : 0),
  };
}
