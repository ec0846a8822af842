/** The row of nodes. Where they don't all fit, those that nothing concerns are folded. */
import type { PublicView } from '../../../../../engine/view';
import { BESIDE_STACKS, NARROW } from '../../labels';
import { beginsIsland, PADDING } from '../../layout/arrangement';
import { clamp, sum } from '../../layout/geometry';
import { roomForName } from '../../layout/name-width';
import { serviceNames } from '../../layout/pills';
import type { Equipment } from '../../scene/equipment';
import { isUser } from '../scene/layer-kinds';
import type { StorageScene } from '../scene/scene';
import { widthFor } from './label-room';

const CARD = { min: 78, max: 180, folded: 28 } as const;
const GAP = { min: 6, max: 28, link: 24, pair: 56, island: 30 } as const;
const STACK_FRAME = 14;
/** For the device of each folded disk. */
const STUB_PITCH = 12;

export interface Column {
  readonly left: number;
  readonly width: number;
  readonly isFolded: boolean;
}

/** A machine in trouble comes first, then one that uses a disk, and then one that has one. */
function concernFor({ storage }: PublicView, { key, machine }: Equipment): number {
  const isTroubled = machine !== undefined && !['member', 'running'].includes(machine.state);
  const users = storage.layers.filter((layer) => layer.machine === key && isUser(layer));
  const hasDevices = storage.layers.some((layer) => layer.machine === key && layer.disks.length > 0);
  const isStopped = users.some(({ state }) => state !== 'used');

  return Number(hasDevices) + 2 * Number(users.length > 0) + 2 * Number(isStopped) + 3 * Number(isTroubled);
}

/** A narrow card has smaller type and no signs beside its name. A name must fit every width from the returned one on. */
function widthForMachine(name: string): number {
  const wide = roomForName(name, 700, 16) + BESIDE_STACKS.name;
  return wide > NARROW ? wide : roomForName(name, 700) + BESIDE_STACKS.narrowName;
}

/** The width in which a card's names are whole. It goes by what is configured, so that no failover changes the layout. */
export function leastCardWidth(view: PublicView, { scene, nodes, arrays, isClosed }: StorageScene): number {
  const disks = arrays.flatMap((array) => array.disks);
  const volumes = disks.flatMap(({ areas }) => areas.flatMap((area) => area.volumes.map(({ name }) => name)));
  const directories = isClosed ? [] : Object.values(view.resources).flatMap((each) => each.directories ?? []);
  const aside = STACK_FRAME + STUB_PITCH * Math.max(0, disks.length - 1);

  return Math.max(
    CARD.min,
    ...nodes.map(({ key }) => widthForMachine(key)),
    ...serviceNames(view, scene).map((name) => roomForName(name, 650) + BESIDE_STACKS.pill + BESIDE_STACKS.mark),
    ...[...volumes, ...directories].flatMap((name) => (name ? widthFor('layer', name) + aside : [])),
  );
}

/** Undefined if they don't fit even when folded. */
export function columnsOf(
  view: PublicView,
  { scene, nodes }: StorageScene,
  width: number,
  leastCard: number,
): Column[] | undefined {
  const room = width - 2 * (scene.hasVotes || scene.hasTitles ? 2 * PADDING : PADDING + 2);
  const cuts = [...scene.networks.values()].flatMap(({ pairs }) => pairs.map(String));
  const borders = scene.sections
    .flatMap((section) => section.equipment.map((_, at) => (at === 0 && scene.hasTitles) || beginsIsland(section, at)))
    .map((isBorder, at) => isBorder || cuts.includes(`${nodes[at - 1]?.key},${nodes[at]?.key}`));
  const spare = (room - nodes.length * Math.max(122, leastCard)) / Math.max(1, nodes.length - 1);
  const usual = nodes.length === 2 ? clamp(spare, GAP.link, GAP.pair) : clamp(spare, GAP.min, GAP.max);
  // The link of a pair needs room, also beside other machines.
  const isPair = (at: number) =>
    scene.sections.some(
      ({ kind, equipment }) => kind === 'cluster' && equipment.length === 2 && equipment[1] === nodes[at],
    );
  const gaps = borders.map((isBorder, at) =>
    at === 0 ? 0 : Math.max(usual, isBorder ? GAP.island : 0, isPair(at) ? GAP.link : 0),
  );

  const cards = room - sum(gaps);
  const open = Math.min(nodes.length, Math.floor((cards - nodes.length * CARD.folded) / (CARD.min - CARD.folded)));
  if (open < 1) return undefined;

  const shown = nodes.toSorted((a, b) => concernFor(view, b) - concernFor(view, a)).slice(0, open);
  const card = Math.min(
    Math.max(CARD.max, leastCard),
    Math.floor((cards - (nodes.length - open) * CARD.folded) / open),
  );
  const widths = nodes.map((node) => (shown.includes(node) ? card : CARD.folded));
  const start = (width - sum(widths) - sum(gaps)) / 2;

  return widths.map((each, at) => ({
    left: Math.round(start + sum(gaps.slice(0, at + 1)) + sum(widths.slice(0, at))),
    width: each,
    isFolded: each === CARD.folded,
  }));
}
