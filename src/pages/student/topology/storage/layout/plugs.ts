/** The plugs on the machines' edges. */
import type { Unit } from '../../layout/arrangement';
import { type Box, bottomOf, middleOf, type Point, rightOf } from '../../layout/geometry';
import { cabledNics } from '../../layout/ports';
import type { StorageScene } from '../scene/scene';
import { type Plug, slotIn } from './parts';

/** The square around a plug that takes its clicks. */
export const PLUG = 24;
const CORNER = 13;

/** The cables of a bond are side by side. */
export function plugsAt({ machine }: Pick<Unit, 'machine'>, network: string, [x, y]: Point, isUpward: boolean): Plug[] {
  if (!machine) return [];

  const nics = cabledNics(machine).filter((each) => each.network === network);
  return nics.map((each, at) => ({
    ...each,
    machine: machine.name,
    at: [x + (at - (nics.length - 1) / 2) * PLUG, y],
    isUpward,
  }));
}

export function plugOn(plugs: readonly Plug[], machine: string, network: string | null): Plug | undefined {
  const own = plugs.filter((plug) => plug.machine === machine && plug.network === network);
  return own.find(({ nic }) => nic.plugged) ?? own[0];
}

/** The places along a box's lower edge that keep clear of those that are taken, from the right. */
function freePlaces(box: Box, taken: readonly number[]): number[] {
  const places: number[] = [];

  for (let x = rightOf(box) - CORNER; x >= box.left + CORNER; x--)
    if ([...taken, ...places].every((other) => Math.abs(other - x) >= PLUG)) places.push(x);

  return places;
}

/** Those of a machine's other cables, as far as there is room. A pulled one comes first, so that it can be plugged in again. */
export function otherPlugs(
  { machine, box }: Pick<Unit, 'machine' | 'box'>,
  { hasAllPlugs }: StorageScene,
  placed: readonly Plug[],
  taken: readonly number[] = [],
): Plug[] {
  if (!machine) return [];

  const isPlaced = (name: string) => placed.some((plug) => plug.machine === machine.name && plug.nic.name === name);
  const others = cabledNics(machine).filter(({ nic }) => !isPlaced(nic.name) && (hasAllPlugs || !nic.plugged));
  const places = freePlaces(box, taken);
  const first = others.toSorted((a, b) => Number(a.nic.plugged) - Number(b.nic.plugged)).slice(0, places.length || 1);

  return others
    .filter((each) => first.includes(each) && (places.length > 0 || !each.nic.plugged))
    .toReversed()
    .map((each, at) => ({
      ...each,
      machine: machine.name,
      at: [places[at] ?? box.left + CORNER, bottomOf(box)],
      isUpward: false,
    }));
}

/** A row has its plugs on its right edge, those of the storage's networks first. */
export function sidePlugs({ machine, box }: Unit, { networks, hasAllPlugs }: StorageScene): Plug[] {
  if (!machine) return [];

  const rankOf = (network: string) => (networks.includes(network) ? networks.indexOf(network) : networks.length);
  const nics = cabledNics(machine)
    .filter(({ nic, network }) => hasAllPlugs || !nic.plugged || networks.includes(network))
    .sort((a, b) => rankOf(a.network) - rankOf(b.network));
  const sideHeight = Math.min(PLUG, box.height / nics.length);
  const top = middleOf(box) - (sideHeight * (nics.length - 1)) / 2;

  return nics.map((each, at) => ({
    ...each,
    machine: machine.name,
    at: [rightOf(box), Math.round(top + at * sideHeight)],
    isUpward: false,
    sideHeight,
  }));
}

export function nodePlugs(unit: Unit, storage: StorageScene): Plug[] {
  const { key, box } = unit;
  const { networks, connections } = storage;
  const own = networks.flatMap((name, at) =>
    plugsAt(unit, name, [slotIn(box, at, networks.length), bottomOf(box)], false),
  );

  // The line to a disk image or to a mirror's copy leaves from the middle, without a plug.
  const hasMiddleLine = own.length === 0 || connections.some((each) => each.machine === key && each.network === null);
  const taken = [...own.map(({ at: [x] }) => x), ...(hasMiddleLine ? [slotIn(box, 0, 1)] : [])];
  return [...own, ...otherPlugs(unit, storage, own, taken)];
}
