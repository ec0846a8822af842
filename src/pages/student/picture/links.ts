import type { FaultView, MachineView, PublicView } from '../../../engine/views/view';
import type { Fault, FaultOf } from '../../../faults/fault';
import { clusterNetwork } from '../../shared/state/cluster';
import type { Card } from './cards';
import type { Point } from './point';

/** What two machines have to say to each other over the cluster's network. */
export interface Link {
  readonly id: string;
  readonly network: string;
  readonly from: Card;
  readonly to: Card;
  /** `poor`: packets are late, or some of them are lost. */
  readonly state: 'up' | 'cut' | 'poor' | 'idle';
  /** What would make it whole. */
  readonly repairs: readonly Fault[];
  /** Its middle; away from the straight line where that would pass behind a card. */
  readonly middle: Point;
}

/** Beyond so many machines only lines between neighbours are drawn, and those that are cut. */
const ALL_LINES = 5;

export function linksOf(view: PublicView, cards: readonly Card[], height: number): Link[] {
  const network = clusterNetwork(view);
  if (!network) return [];
  const links: Link[] = [];
  for (const [index, from] of cards.entries()) {
    for (const to of cards.slice(index + 1)) {
      const [a, b] = [from.machine.name, to.machine.name];
      const carried = carries(from.machine, network) && carries(to.machine, network);
      const faults = view.faults.filter((fault) => liesBetween(fault, network, a, b));
      const repairs = view.repairs.filter((repair) => repair.kind === 'link' && liesBetween(repair, network, a, b));
      const state = stateOf(faults, carried);
      const behind = cards.find((card) => card !== from && card !== to && isCrossed(card, from, to));
      if (behind && faults.length === 0 && cards.length > ALL_LINES) continue;
      const middle = behind ? around(behind, height) : { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
      links.push({ id: [a, b].sort().join(':'), network, from, to, state, repairs, middle });
    }
  }
  return links;
}

/** Beside a card, on the side that looks to the middle of the picture. */
function around(card: Card, height: number): Point {
  const way = card.height / 2 + 8;
  return { x: card.x, y: card.y < height / 2 ? card.y + way : card.y - way };
}

/** Whether the straight line between two cards passes behind another: some point of it lies within. */
function isCrossed(card: Card, from: Point, to: Point): boolean {
  const steps = 24;
  return Array.from({ length: steps - 1 }, (_, index) => (index + 1) / steps).some(
    (share) =>
      Math.abs(from.x + (to.x - from.x) * share - card.x) < card.width / 2 &&
      Math.abs(from.y + (to.y - from.y) * share - card.y) < card.height / 2,
  );
}

function stateOf(faults: readonly FaultView[], carried: boolean): Link['state'] {
  if (faults.some(({ verdict, flaps, now }) => verdict === 'drop' && !(flaps && now === 'pass'))) return 'cut';
  if (faults.length > 0) return 'poor';
  return carried ? 'up' : 'idle';
}

function liesBetween(fault: FaultView | FaultOf<'link'>, network: string, a: string, b: string): boolean {
  const leads = (from: string, to: string) => (fault.from ?? from) === from && (fault.to ?? to) === to;
  return (fault.network ?? network) === network && (leads(a, b) || leads(b, a));
}

function carries(machine: MachineView, network: string): boolean {
  return machine.nics.some((nic) => nic.network === network && nic.plugged && nic.up && nic.addresses.length > 0);
}
