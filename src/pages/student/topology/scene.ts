import type { PublicView } from '../../../engine/views/view';
import { groupByPartition } from '../../shared/state/cluster';
import { type DiskRows, diskRows } from '../disks/rows';
import { type Card, placeCards } from './cards';
import { type Chip, type OverflowBadge, type Stack, trayOf } from './chips';
import { arrangeGrid } from './grid';
import { type Link, linksOf } from './links';
import { type Hull, outlineOf } from './outline';
import type { Point } from './point';
import { RAIL, type Rail, railsOf } from './rails';

export interface Scene {
  /** Exceeds the container's height if even the smallest cards don't fit; the panel then scrolls. */
  readonly height: number;
  readonly cards: readonly Card[];
  readonly hulls: readonly Hull[];
  readonly links: readonly Link[];
  /** The chips of all cards and of the tray, in scene coordinates. */
  readonly chips: readonly Chip[];
  readonly more: readonly OverflowBadge[];
  /** The tray of stopped resources; null if there are none. */
  readonly tray: { readonly x: number; readonly y: number; readonly width: number; readonly height: number } | null;
  readonly rails: readonly Rail[];
  readonly disks: DiskRows & { readonly top: number };
  readonly columns: readonly { readonly machine: string; readonly x: number; readonly y: number }[];
}

/** Layout variants in order of preference. The first one that shows everything is used. */
const FORMATS = [
  { rails: true, isCompact: false, isDense: false },
  { rails: true, isCompact: true, isDense: false },
  { rails: false, isCompact: false, isDense: false },
  { rails: false, isCompact: true, isDense: false },
  { rails: false, isCompact: true, isDense: true },
] as const;
/** Minimum height at which the network rails are shown. */
const RAILS_MIN_HEIGHT = 300;

export interface SceneOptions {
  /** A resource that stays visible when not all of them fit. */
  readonly selected?: string | null;
  /** Width of the tray's label. */
  readonly trayLabel?: number;
}

/** Computes the positions of everything in the topology for a container of the given size. */
export function layoutScene(view: PublicView, width: number, height: number, options: SceneOptions = {}): Scene {
  const { partitions, nonMembers: outside, hosts } = groupByPartition(view);
  const rows = arrangeGrid(partitions, outside, width);
  const networks = Object.values(view.networks);
  const disks = diskRows(view.disks);
  const candidates = FORMATS.filter(({ rails }) => !rails || height >= RAILS_MIN_HEIGHT).map((format) => {
    const rowsHeight = (format.rails ? networks.length * RAIL.height : 0) + disks.height;
    const railsHeight = rowsHeight > 0 ? RAIL.head + rowsHeight + 10 : 0;
    const tray = trayOf(view.resources, options.trayLabel ?? 0, width - 24, format.isCompact ? 1 : 2);
    const trayHeight = tray.height === 0 ? 0 : tray.height + 10;
    const room = Math.max(0, height - railsHeight - trayHeight);
    const placed = placeCards(view, rows, { ...format, width, height: room, pinned: options.selected ?? null });
    return { format, tray, trayHeight, ...placed, fits: placed.height <= room };
  });
  const firstFitting = (test: (stack: Stack) => boolean) =>
    candidates.find(({ cards, fits }) => fits && cards.every(({ stack }) => test(stack)));
  const best =
    firstFitting(({ isComplete }) => isComplete) ?? firstFitting(({ more }) => more === null) ?? candidates.at(-1);
  if (!best) throw new RangeError('no layout variant');
  const { format, tray, trayHeight, cards, bands, height: top } = best;
  const machines = [...hosts, ...Object.values(view.machines).filter(({ kind }) => kind === 'guest')].filter(
    ({ nics }) => nics.some(({ network }) => network !== null && network in view.networks),
  );
  const docked = cards.map((card) =>
    translateStack(card.stack, card.x - card.width / 2, card.y - card.height / 2 + card.header, card.header),
  );
  const trayStack = translateStack(tray, 12, top + 5);
  const rails = format.rails ? { networks, machines } : { networks: [], machines: disks.height > 0 ? machines : [] };
  const disksTop = top + trayHeight + RAIL.head + rails.networks.length * RAIL.height;
  return {
    height: Math.max(height, disks.height > 0 ? disksTop + disks.height : top + trayHeight),
    disks: { ...disks, top: disksTop },
    cards,
    hulls: partitions.flatMap((partition) => outlineOf(partition, bands, width)),
    links: linksOf(view, cards, top),
    chips: [...docked, trayStack].flatMap(({ chips }) => chips),
    more: [...docked, trayStack].flatMap(({ more }) => more ?? []),
    tray: tray.height === 0 ? null : { x: 6, y: top, width: width - 12, height: trayHeight - 3 },
    ...railsOf(rails.networks, rails.machines, width, top + trayHeight),
  };
}

/** Translates a stack to its position below a card header. An overflow badge may move up into the header. */
function translateStack(stack: Stack, x: number, y: number, header = 0): Stack {
  const by = <T extends Point>(each: T, up = 0): T => ({ ...each, x: each.x + x, y: each.y + y - up });
  const up = header === 0 ? 0 : header - (header < 40 ? 2 : 5);
  return {
    ...stack,
    chips: stack.chips.map((chip) => by(chip)),
    more: stack.more && by(stack.more, stack.more.inHeader ? up : 0),
  };
}
