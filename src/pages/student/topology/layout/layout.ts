/**
 * Places the machine room in a box, in CSS px. A rack has, from left to right: a gutter for corosync's links and for
 * fencings, the equipment, a trunk of cables for each network, and the power strips. The switches are at the top of the
 * first rack, and what the fence devices ask is the base below all racks.
 */
import type { PublicView } from '../../../../engine/view';
import type { Plan } from '../../outline/tally';
import { controllersOf } from '../fence-controllers';
import { isNetworkHidden } from '../links';
import { type Cabinet, cabinetsOf } from './cabinets';
import { type Equipment, type Section, sectionsOf } from './equipment';
import { type Box, bottomOf, clamp, rightOf, type Size } from './geometry';
import { networksOf } from './networks';
import { cordsOf, type Panel, panelOf } from './ports';
import { stackOf } from './stack';

export interface Rack {
  /** The space between its rails. */
  readonly box: Box;
  readonly gutter: number;
  readonly isSpaced: boolean;
  readonly sections: readonly Section[];
  readonly cabinets: readonly Cabinet[];
  /** The x of each network's trunk. */
  readonly trunks: ReadonlyMap<string, number>;
  readonly strips: readonly { readonly pdu: string | null; readonly box: Box }[];
}

/** A piece of equipment in its place. */
export interface Unit extends Equipment, Panel {
  readonly box: Box;
  readonly rack: Rack;
}

/** What the drawing leaves out, and the line that says so. */
export interface Omitted {
  readonly networks: readonly string[];
  readonly clients: number;
  readonly controllers: readonly string[];
  readonly box: Box;
}

export interface Layout extends Size {
  /** At least 1: a large box enlarges the drawing, and a small one gets less detail. */
  readonly scale: number;
  readonly fits: boolean;
  /** The clusters have their names and tickets above them. */
  readonly hasTitles: boolean;
  readonly racks: readonly Rack[];
  readonly units: readonly Unit[];
  readonly switches: readonly { readonly network: string; readonly box: Box }[];
  readonly clients: readonly Box[];
  /** For the fence controllers, if there are any. */
  readonly base?: Box;
  readonly omitted?: Omitted;
  /** For what belongs to no machine. */
  readonly floor: Box;
}

export interface Contents {
  readonly clients: number;
  readonly floorLines: number;
  /** Which networks are drawn: `all` only if there is room, and otherwise those that something depends on. */
  readonly networks: 'all' | 'needed' | 'none';
  readonly plan?: Plan;
}

export const CABLE_STUB = 26;
const RACK_WIDTH = { min: 330, fair: 400, max: 560 } as const;
/** Their sum is the height from which the drawing is enlarged. */
const FAIR_HEIGHT = { base: 220, unit: 56, clients: 140 } as const;
const SCALE_MAX = 2;
const CLIENT = { height: 40, besideWidth: 150, besideHeight: 124 } as const;
const SWITCH = { height: 19, pitch: 22 } as const;
const STRIP = { width: 17, pitch: 20 } as const;
const TRUNK_PITCH = 7;
const FLOOR_LINE = 25;
const BASE_HEIGHT = 22;
/** The thickness of a cabinet's frame. */
const FRAME = 3;
const OMITTED_LINE = 16;
const PADDING = 6;
/** A longer section is divided if a rack is free. */
const RACK_UNITS_MAX = 5;
/** Two lines of text. */
const NODE_HEIGHT_WANTED = 46;

const equipmentIn = (sections: readonly Section[]) => sections.flatMap(({ equipment }) => equipment);

/** Gives each section a rack while there are enough of them. */
function distribute(sections: readonly Section[], racksMax: number): Section[][] {
  const racks: Section[][] = [];
  for (const section of sections) {
    const { equipment } = section;
    const free = racksMax - racks.length;
    const last = racks.at(-1);
    const isMinor = section.kind === 'planned' || equipment.every(({ kind }) => kind === 'spare');
    if (last && (free === 0 || isMinor)) {
      last.push(section);
      continue;
    }

    const length = Math.ceil(equipment.length / Math.min(free, Math.ceil(equipment.length / RACK_UNITS_MAX)));
    for (let from = 0; from < equipment.length; from += length)
      racks.push([{ ...section, equipment: equipment.slice(from, from + length) }]);
  }
  return racks;
}

/** Four nodes have the most links, since larger clusters show only those between neighbours. */
function gutterOf(sections: readonly Section[]): number {
  const clusters = sections.filter(({ kind }) => kind === 'cluster' || kind === 'planned');
  if (clusters.length === 0) return 20;
  return clusters.some(({ equipment }) => equipment.length === 4) ? 56 : 44;
}

/** Divides the width of a rack's `area`. The first switch gets the outermost trunk, so that no trunks cross. */
function rackIn(
  area: Box,
  sections: readonly Section[],
  networks: readonly string[],
  isSpaced: boolean,
): Omit<Rack, 'cabinets'> {
  const cords = equipmentIn(sections).flatMap(({ machine }) => (machine ? cordsOf(machine) : []));
  const pdus = [...new Set(cords.map(({ pdu }) => pdu))];
  const stripsLeft = rightOf(area) - pdus.length * STRIP.pitch;
  const gutter = gutterOf(sections);
  const left = area.left + gutter;
  return {
    box: { ...area, left, width: stripsLeft - networks.length * TRUNK_PITCH - CABLE_STUB - left },
    gutter,
    isSpaced,
    sections,
    trunks: new Map(networks.map((network, at) => [network, stripsLeft - 1 - (at + 1) * TRUNK_PITCH])),
    strips: pdus.map((pdu, at) => ({ pdu, box: { ...area, left: stripsLeft + at * STRIP.pitch, width: STRIP.width } })),
  };
}

/** How many racks there are, how wide and how much enlarged, and whether the clients stand beside them. */
function shapeOf(sections: readonly Section[], size: Size, clients: number) {
  const isLandscape = size.width > 1.2 * size.height;
  const groups = distribute(sections, isLandscape ? Math.max(1, Math.floor(size.width / RACK_WIDTH.min)) : 1);
  const count = Math.max(1, groups.length);
  const isBeside = clients > 0 && isLandscape && size.width >= count * RACK_WIDTH.min + CLIENT.besideWidth;
  const side = isBeside ? CLIENT.besideWidth : 0;

  const tallest = Math.max(0, ...groups.map((group) => equipmentIn(group).length));
  const above = clients > 0 && !isBeside ? FAIR_HEIGHT.clients : 0;
  const fairHeight = FAIR_HEIGHT.base + above + tallest * FAIR_HEIGHT.unit;
  const largest = Math.min(size.width / (side + count * RACK_WIDTH.fair), size.height / fairHeight);
  const scale = clamp(Math.floor(largest * 10) / 10, 1, SCALE_MAX);
  const rackWidth = Math.floor(Math.min(RACK_WIDTH.max, (size.width / scale - side - 2) / count));
  return { groups, side, scale, rackWidth, width: side + count * rackWidth };
}

/** `side` is the width beside the racks. Without any, the clients stand above them. */
function clientBoxes(count: number, side: number, width: number): Box[] {
  return Array.from({ length: count }, (_, at) =>
    side > 0
      ? {
          left: PADDING,
          top: PADDING + at * CLIENT.besideHeight,
          width: side - PADDING,
          height: CLIENT.besideHeight - PADDING,
        }
      : {
          left: 18,
          top: 2 + at * CLIENT.height,
          width: Math.min(width, RACK_WIDTH.max) - 21,
          height: CLIENT.height - 2,
        },
  );
}

function omissionsOf(
  view: PublicView,
  contents: Contents,
  drawn: readonly string[],
  hasBase: boolean,
): Omit<Omitted, 'box'> | undefined {
  const { needed, others } = networksOf(view);
  const networks = [...needed, ...others].filter((name) => !drawn.includes(name));
  const clients = contents.clients > 0 ? Math.max(0, view.clients.length - contents.clients) : 0;
  const controllers = hasBase ? [] : controllersOf(view).map(({ name }) => name);

  return networks.length + clients + controllers.length > 0 ? { networks, clients, controllers } : undefined;
}

function place(view: PublicView, size: Size, contents: Contents, networks: readonly string[], hasBase = true): Layout {
  const sections = sectionsOf(view, contents.plan);
  const { groups, side, scale, rackWidth, width } = shapeOf(sections, size, contents.clients);
  const hasTitles =
    sections.filter(({ kind }) => kind === 'cluster').length > 1 ||
    view.sites.some(({ tickets }) => tickets.length > 0);

  const switched = Object.keys(view.networks).filter((name) => networks.includes(name));
  const omitted = omissionsOf(view, contents, networks, hasBase);
  const top = PADDING + (side > 0 ? 0 : contents.clients * CLIENT.height + Math.min(1, contents.clients) * PADDING);
  const unitsTop = top + switched.length * SWITCH.pitch;
  const floorHeight = contents.floorLines * FLOOR_LINE;
  // The base belongs to no one site.
  const baseGap = sections[0]?.isApart ? PADDING + FRAME : 0;
  const baseHeight = hasBase && controllersOf(view).length > 0 ? baseGap + BASE_HEIGHT : 0;
  const omittedHeight = omitted ? OMITTED_LINE : 0;
  const available = Math.floor(size.height / scale) - unitsTop - 2 * PADDING - baseHeight - omittedHeight - floorHeight;
  const stacks = groups.map((group) => ({
    group,
    ...stackOf(group, { width: rackWidth, height: available }, hasTitles, networks),
  }));
  const needed = Math.max(0, ...stacks.map(({ height }) => height));
  const bottom = unitsTop + Math.max(needed, available) + PADDING;

  const units = stacks.flatMap(({ group, ...stack }, at) => {
    const area = { left: side + at * rackWidth, top, width: rackWidth, height: bottom - top };
    const rack = { ...rackIn(area, group, switched, stack.isSpaced), cabinets: cabinetsOf(area, unitsTop, stack) };
    return stack.slots.map(({ equipment, ...slot }): Unit => {
      const box = { ...rack.box, top: unitsTop + slot.top, height: slot.height };
      return { ...equipment, ...panelOf(equipment, box, networks), box, rack };
    });
  });
  const racks = [...new Set(units.map(({ rack }) => rack))];
  const switches = racks.slice(0, 1).flatMap(({ box }) =>
    switched.map((network, at) => ({
      network,
      box: { ...box, top: top + at * SWITCH.pitch, height: SWITCH.height },
    })),
  );

  const floor = {
    left: side + PADDING,
    top: bottom + baseHeight + PADDING,
    width: width - side - 2 * PADDING,
    height: floorHeight,
  };
  const baseLeft = (racks[0]?.box.left ?? 0) - FRAME;
  return {
    width,
    height: bottomOf(floor) + omittedHeight,
    scale,
    fits: needed <= available,
    hasTitles,
    racks,
    units,
    switches,
    clients: clientBoxes(contents.clients, side, width),
    base:
      baseHeight > 0
        ? { left: baseLeft, top: bottom + baseGap, width: width - baseLeft - FRAME, height: BASE_HEIGHT }
        : undefined,
    omitted: omitted && { ...omitted, box: { ...floor, top: bottomOf(floor), height: omittedHeight } },
    floor,
  };
}

const isRoomy = ({ units }: Layout) =>
  units.every(({ kind, box }) => kind !== 'node' || box.height >= NODE_HEIGHT_WANTED);

/** A network is drawn with all of its cables or with none. Where room is short, the least important go first. */
export function layOut(view: PublicView, size: Size, contents: Contents): Layout {
  if (contents.networks === 'none') return place(view, size, contents, [], false);
  if (isNetworkHidden(view)) return place(view, size, contents, []);

  const { needed, others } = networksOf(view);
  if (contents.networks === 'all') {
    const full = place(view, size, contents, [...needed, ...others]);
    // Saying that one switch is left out takes nearly as much room as the switch.
    if (full.fits && (others.length <= 1 || isRoomy(full))) return full;
  }

  for (let count = needed.length; count > 0; count--) {
    for (const hasBase of [true, false]) {
      const layout = place(view, size, contents, needed.slice(0, count), hasBase);
      if (layout.fits) return layout;
    }
  }
  return place(view, size, contents, needed);
}

export const unitOf = ({ units }: Layout, name: string | null | undefined): Unit | undefined =>
  units.find(({ machine }) => machine !== undefined && machine.name === name);
