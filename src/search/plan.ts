/** The order in which schedules are tried. Any budget takes a beginning of it, so the likeliest come first. */
import { isBrokenCopy } from '../analysis/rehearsal-notes';
import type { Baseline } from '../analysis/stress/baseline';
import { faultsIn, votersOf } from '../analysis/stress/faults';
import { isBystander } from '../analysis/stress/symptoms';
import { chanceOf } from './chance';
import { injectionsOfAction } from './faults';
import { PASSES } from './moments';
import { type Action, isBrief, type Pair, SEARCHED, type SearchFault } from './schedule';

/** A pair at the moments of one pass. */
export interface Sweep extends Pair {
  readonly pass: number;
}

/** How long each kind waits for its turn, as a first and as a second fault. Those that resemble another wait longer. */
const RANKS: Record<SearchFault['kind'], readonly [first: number, second: number]> = {
  split: [0, 1],
  freeze: [0, 3],
  'power-off': [1, 0],
  link: [0, 1],
  'quorum-device': [1, 1],
  kill: [1, 1],
  reboot: [1, 3],
  reset: [2, 1],
  'storage-path': [2, 3],
  corosync: [3, 4],
  isolate: [3, 4],
  'fence-outage': [0, 1],
  'network-outage': [0, 2],
  'quorum-device-reset': [1, 2],
};
const PASS_RANK = 2;
/** How often each fault is tried alone with other luck in one round. A split gets more, since both sides draw a delay. */
const DRAWS = { split: 24, other: 3 };

function machinesOf(fault: SearchFault): readonly string[] {
  if (fault.kind === 'split')
    return fault.sides[0].length === fault.sides[1].length ? fault.sides.flat() : fault.sides[0];
  return fault.kind === 'kill' ? [] : [fault.machine];
}

/** Round 0 takes the world as it is. Each further one repeats it with other luck. */
export function planOf(baseline: Baseline, round: number): Sweep[] {
  // The moments of a second fault are those of Pacemaker's recovery.
  if (baseline.topology.isVrrp) return [];
  if (isBrokenCopy(baseline.world)) return [];

  const faults = faultsIn(baseline, SEARCHED);
  const draw = (number: number) => (number > 0 ? chanceOf(baseline.world, votersOf(baseline), number) : undefined);
  const chance = draw(round);
  const ranked: { sweep: Sweep; rank: number }[] = [];
  // Many faults of one kind, such as the kills in a long group, must not crowd out the other kinds.
  const isIdle = (fault: SearchFault) =>
    fault.kind !== 'kill' && machinesOf(fault).every((machine) => isBystander(baseline, machine));
  const turnOf = (fault: SearchFault) => {
    const alike = faults.filter((each) => each.kind === fault.kind && isIdle(each) === isIdle(fault));
    return (fault.kind === 'kill' ? alike.reverse() : alike).indexOf(fault) / 2;
  };
  for (const first of faults.filter((fault) => !isBrief(fault))) {
    const own = RANKS[first.kind][0] + turnOf(first) + Number(isIdle(first));
    const add = (second: Action, rank: number) => {
      for (let pass = 0; pass < PASSES; pass++)
        ranked.push({ sweep: { chance, first, second, pass }, rank: own + rank + pass * PASS_RANK });
    };
    const draws = first.kind === 'split' ? DRAWS.split : DRAWS.other;
    for (let number = round * draws; number < (round + 1) * draws; number++)
      ranked.push({ sweep: { chance: draw(number), first, pass: 0 }, rank: number === 0 ? -10 : own * 2 });
    const repair: Action = { kind: 'repair', of: first };
    if (injectionsOfAction(repair).length > 0) add(repair, -PASS_RANK);
    for (const second of faults)
      if (follows(first, second)) add(second, RANKS[second.kind][1] + (second === first ? 0 : turnOf(second)));
  }
  return ranked.sort((a, b) => a.rank - b.rank).map(({ sweep }) => sweep);
}

/** Whether the second fault can add anything to the first. */
function follows(first: SearchFault, second: SearchFault): boolean {
  if (second.kind === 'fence-outage') return first.kind !== 'reboot' && machinesOf(first).includes(second.machine);
  if (first.kind === 'power-off') return !machinesOf(second).includes(first.machine) || machinesOf(second).length > 2;
  return first !== second || ['kill', 'freeze', 'reset', 'corosync'].includes(first.kind);
}
