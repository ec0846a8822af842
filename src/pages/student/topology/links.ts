import type { FaultView, MachineView, PublicView } from '../../../engine/views/view';
import type { Fault, FaultOf } from '../../../faults/fault';
import { clusterNetwork } from '../../shared/state/cluster';
import type { Card } from './cards';
import type { Point } from './point';

/** The connection between two machines on the cluster network. */
export interface Link {
  readonly id: string;
  readonly network: string;
  readonly from: Card;
  readonly to: Card;
  /** `poor` means delay or partial packet loss. */
  readonly state: 'up' | 'cut' | 'poor' | 'idle';
  /** The requests that would restore the link. */
  readonly repairs: readonly Fault[];
  /** The midpoint, moved off the straight line if that would pass behind a card. */
  readonly middle: Point;
}

/** With more machines than this, only links between neighbours and faulty links are drawn. */
const FULL_MESH_MAX = 5;

export function linksOf(view: PublicView, cards: readonly Card[], height: number): Link[] {
  const network = clusterNetwork(view);
  if (!network) return [];
  const links: Link[] = [];
  for (const [index, from] of cards.entries()) {
    for (const to of cards.slice(index + 1)) {
      const [a, b] = [from.machine.name, to.machine.name];
      const connected = isConnected(from.machine, network) && isConnected(to.machine, network);
      const faults = view.faults.filter((fault) => affectsLink(fault, network, a, b));
      const repairs = view.repairs.filter((repair) => repair.kind === 'link' && affectsLink(repair, network, a, b));
      const isFiltered = view.blocks.some(
        (block) => block.services.includes('corosync') && affectsLink(block, network, a, b),
      );
      const state = isFiltered ? 'cut' : stateOf(faults, connected);
      const behind = cards.find((card) => card !== from && card !== to && isCrossed(card, from, to));
      if (behind && faults.length === 0 && !isFiltered && cards.length > FULL_MESH_MAX) continue;
      const middle = behind ? detourAround(behind, height) : { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
      links.push({ id: [a, b].sort().join(':'), network, from, to, state, repairs, middle });
    }
  }
  return links;
}

/** A point just outside a card, on the side facing the centre of the diagram. */
function detourAround(card: Card, height: number): Point {
  const offset = card.height / 2 + 8;
  return { x: card.x, y: card.y < height / 2 ? card.y + offset : card.y - offset };
}

/** Whether the straight line between two points passes behind `card`, tested by sampling. */
function isCrossed(card: Card, from: Point, to: Point): boolean {
  const steps = 24;
  return Array.from({ length: steps - 1 }, (_, index) => (index + 1) / steps).some(
    (share) =>
      Math.abs(from.x + (to.x - from.x) * share - card.x) < card.width / 2 &&
      Math.abs(from.y + (to.y - from.y) * share - card.y) < card.height / 2,
  );
}

function stateOf(faults: readonly FaultView[], connected: boolean): Link['state'] {
  if (faults.some(({ verdict, flaps, now }) => verdict === 'drop' && !(flaps && now === 'pass'))) return 'cut';
  if (faults.length > 0) return 'poor';
  return connected ? 'up' : 'idle';
}

function affectsLink(
  fault: Pick<FaultView, 'network' | 'from' | 'to'> | FaultOf<'link'>,
  network: string,
  a: string,
  b: string,
): boolean {
  const leads = (from: string, to: string) => (fault.from ?? from) === from && (fault.to ?? to) === to;
  return (fault.network ?? network) === network && (leads(a, b) || leads(b, a));
}

function isConnected(machine: MachineView, network: string): boolean {
  return machine.nics.some((nic) => nic.network === network && nic.plugged && nic.up && nic.addresses.length > 0);
}
