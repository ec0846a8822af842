/** What the row and the column have in common. All lengths are in CSS px. */
import type { Client } from '../scene/clients';
import type { Equipment, Section } from '../scene/equipment';
import { equipmentIn, type Scene } from '../scene/scene';
import type { Store } from '../scene/stores';
import { type Box, clamp, type Size, sum } from './geometry';
import { type Panel, panelOf, powerRail } from './ports';

/** A piece of equipment in its place. */
export interface Unit extends Equipment, Panel {
  readonly box: Box;
  /** Keeps its text clear of the stack or the disks that are drawn inside it. */
  readonly padding?: Readonly<Partial<Record<'paddingTop' | 'paddingBottom' | 'paddingLeft', number>>>;
  /** It is a row of the picture of storage, whose pills have their places, from its inner corner and by their keys. */
  readonly row?: { readonly nameTop: number; readonly pills: ReadonlyMap<string, Box> };
  /** It has room only for its name, which runs downwards. */
  readonly isFolded?: boolean;
}

/** A network's trunk or a source of power, which runs along the machines. */
export interface Rail {
  readonly key: string;
  readonly network?: string;
  readonly pdu?: string | null;
  /** Its y in a row, and its x in a column. */
  readonly across: number;
  readonly label?: Box;
}

export interface PlacedClient extends Client {
  readonly box: Box;
  readonly caption: Box;
  /** It stands beside the service that it uses, and so needs neither a line nor a name. */
  readonly isBesideService?: boolean;
}

export interface PlacedStore extends Store {
  readonly box: Box;
  /** Where its name and its orders go, from its own corner, if its contents are drawn too. */
  readonly inside?: { readonly name: Box; readonly orders: Box };
  /** Nothing exports or uses it. */
  readonly isIdle?: boolean;
}

export interface Arrangement extends Size {
  readonly isRow: boolean;
  readonly units: readonly Unit[];
  readonly rails: readonly Rail[];
  readonly clients: readonly PlacedClient[];
  readonly stores: readonly PlacedStore[];
  /** In a site map, the ground of each cluster. */
  readonly grounds?: ReadonlyMap<string, Box>;
  /** For what the fence devices ask. */
  readonly base?: Box;
  /** For what belongs to no machine. */
  readonly floor: Box;
}

/** How much the machines and the floor have to hold. */
export interface Contents {
  readonly services: number;
  readonly floorHeight: number;
  /** The least width of a machine in which the names are whole. */
  readonly cardWidth: number;
  /** The least height in which a machine of this width shows what runs on it. */
  cardHeight(equipment: Equipment, width: number): number;
}

export const PADDING = 6;
export const PERSON = 34;
/** The line of a partition's votes, or of a site's name. */
export const HEADING = 22;
export const LABEL_HEIGHT = 19;
export const BASE_HEIGHT = 26;
export const PILL_LINE = 32;

/** A length that gives way where room is short. */
export type Range = readonly [min: number, max: number];

/** Gives every range the same share of its play, so that together they take at most `room` if they can. */
export function fitRanges(ranges: readonly Range[], room: number): (range: Range) => number {
  const least = sum(ranges.map(([min]) => min));
  const play = sum(ranges.map(([min, max]) => max - min));
  const share = clamp((room - least) / Math.max(1, play), 0, 1);
  return ([min, max]) => Math.floor(min + share * (max - min));
}

/** Like `fitRanges`, but where a card then lacks what it needs, the others give way. Until then, no failover moves a machine. */
export function fitCards(cards: readonly Range[], needs: readonly number[], others: readonly Range[], room: number) {
  const usual = fitRanges([...cards, ...others], room);
  if (cards.every((card, at) => usual(card) >= (needs[at] ?? 0))) return { sized: usual, heights: cards.map(usual) };

  const raised = cards.map(([min, max], at): Range => [Math.max(min, needs[at] ?? 0), Math.max(max, needs[at] ?? 0)]);
  const sized = fitRanges([...raised, ...others], room);
  return { sized, heights: raised.map(sized) };
}

export function railsOf(scene: Scene): Omit<Rail, 'across'>[] {
  const cords = equipmentIn(scene.sections).flatMap(({ machine }) => panelOf(machine, scene).cords);
  const pdus = [...new Set(cords.map(({ pdu }) => pdu))];
  return [
    ...[...scene.networks.keys()].map((network) => ({ key: network, network })),
    ...pdus.map((pdu) => ({ key: powerRail(pdu), pdu })),
  ];
}

/** Whether a machine is in another partition than the last one before it. */
export function beginsIsland({ equipment }: Section, at: number): boolean {
  const partition = equipment[at]?.partition;
  const previous = equipment.slice(0, at).findLast((each) => each.partition)?.partition;
  return partition !== undefined && previous !== undefined && partition !== previous;
}

export function shelfHeight({ stores, isDetailed }: Scene): Range {
  if (stores.length === 0) return [0, 0];
  if (stores.some(({ kind, orders }) => kind === 'copy' && orders)) return [100, isDetailed ? 130 : 180];
  if (stores.some(({ orders }) => orders)) return isDetailed ? [76, 100] : [88, 136];
  return isDetailed ? [52, 110] : [56, 88];
}

/** Stands the disks side by side in the middle of a shelf. Between copies there is room for a sign. */
export function spreadStores(stores: readonly Store[], shelf: Box): PlacedStore[] {
  const hasCopies = stores.some(({ kind }) => kind === 'copy');
  const gap = hasCopies ? 40 : 10;
  const widest = !hasCopies && stores.some(({ orders }) => orders) ? 250 : 156;
  const width = Math.min(widest, (shelf.width + gap) / stores.length - gap);

  const left = shelf.left + (shelf.width + gap - stores.length * (width + gap)) / 2;
  return stores.map((store, at) => ({ ...store, box: { ...shelf, left: left + at * (width + gap), width } }));
}
