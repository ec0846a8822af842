/** Losing more than the design can bear is no finding. What it can bear is found by trying, with time between the losses. */
import { holderOf } from '../analysis/judge/roles';
import type { Baseline } from '../analysis/stress/baseline';
import { storageServers } from '../analysis/stress/topology';
import { weakMemoizeBy } from '../kernel/memoize';
import { votersOf } from './faults';
import { type Harm, isOutage, nodesOf } from './harm';
import { type Outcome, Run } from './run';
import { isBrief, type Pair, type SearchFault, type Step } from './schedule';

/** These last until somebody repairs them. Fencing or a restart ends the others. */
const LASTING = ['power-off', 'isolate', 'split', 'link', 'storage-path', 'quorum-device'];

/** The others pass by themselves and cost no node, so they excuse nothing. */
const isLoss = (fault: SearchFault) => !isBrief(fault) && fault.kind !== 'quorum-device-reset';

/** How it ends if the cluster has settled before each fault. */
const spacedOut = weakMemoizeBy(
  async (baseline: Baseline, faults: readonly SearchFault[]): Promise<Outcome> => {
    const run = new Run(baseline);
    const steps: Step[] = [];
    let outcome: Outcome = { harms: [], quorate: [] };
    for (const action of faults) {
      steps.push({ atMs: run.elapsedMs, action });
      outcome = (await run.play({ steps }, true)) ?? outcome;
    }
    return outcome;
  },
  (faults) => JSON.stringify(faults),
);

/** A failed node that doesn't rejoin after its fencing is as lost as one without power. */
async function leavesNodeOut(baseline: Baseline, fault: SearchFault): Promise<boolean> {
  if (fault.kind !== 'freeze' && fault.kind !== 'reset' && fault.kind !== 'corosync') return false;
  const { quorate } = await spacedOut(baseline, [fault]);
  return votersOf(baseline).includes(fault.machine) && !quorate.includes(fault.machine);
}

/** The machines that a fault may cost. Either side may lose an even split, so beside another fault both count. */
function victimsOf(baseline: Baseline, fault: SearchFault, isAlone: boolean): readonly string[] {
  const voters = votersOf(baseline);
  // Its second victim would be wherever the first fault has moved it.
  if (fault.kind === 'kill')
    return isAlone ? [holderOf(nodesOf(baseline, baseline.world), fault.resource)?.name ?? []].flat() : voters;
  const side = fault.kind === 'split' ? fault.sides[0] : [fault.machine];
  const isEven = ['split', 'isolate', 'link'].includes(fault.kind) && 2 * side.length === voters.length;
  return isEven && !isAlone ? voters : side;
}

/** The harms of an outcome that the cluster has to answer for. */
export async function unexcused(baseline: Baseline, pair: Pair, outcome: Outcome): Promise<Harm[]> {
  const harms: Harm[] = [];
  for (const harm of outcome.harms)
    if (!isOutage(harm) || (await isAvoidable(baseline, pair, outcome, harm))) harms.push(harm);
  return harms;
}

async function isAvoidable(
  baseline: Baseline,
  pair: Pair,
  { quorate, waitsForAll }: Outcome,
  harm: Harm,
): Promise<boolean> {
  const { first, second } = pair;
  const { topology } = baseline;
  const faults = (!second || second.kind === 'repair' ? [first] : [first, second]).filter(isLoss);
  const lasting = second?.kind === 'repair' ? [] : faults.filter(({ kind }) => LASTING.includes(kind));
  const isSame = (other: Harm) =>
    other.kind === 'stays-down' && (harm.kind !== 'stays-down' || other.service === harm.service);
  const survives = async (losses: readonly SearchFault[]) => {
    const outcome = await spacedOut(baseline, losses);
    // A service that is left running without quorum has only been lucky.
    return outcome.quorate.length > 0 && !outcome.harms.some(isSame);
  };
  // A node can't know that it is the one that its clients have lost.
  if (lasting.some((fault) => fault.kind === 'isolate' && quorate.includes(fault.machine))) return false;
  const victims = [...new Set(faults.flatMap((fault) => victimsOf(baseline, fault, faults.length === 1)))];
  // A replica that was away has no data to serve, and quorum is of no use without the disks.
  const lacksData =
    (lasting.length > 0 && topology.services.some(({ kind }) => kind === 'promotable')) ||
    storageServers(topology).some((server) => victims.includes(server));
  const isEnoughLeft =
    (harm.kind === 'stays-down' && (quorate.length > 0 || waitsForAll) && !lacksData) ||
    (votersOf(baseline).some((voter) => !victims.includes(voter)) &&
      (await survives(victims.map((machine) => ({ kind: 'power-off', machine })))));
  if (!isEnoughLeft) return false;
  if (harm.kind === 'no-node-left' && !second && first.kind === 'split') return true;
  // What one fault does alone is for the ordinary stress test to report, or to list as a single point of failure.
  for (const fault of faults) if (!(await survives([fault]))) return false;
  const permanent: SearchFault[] = [];
  for (const fault of faults)
    if (lasting.includes(fault) || (await leavesNodeOut(baseline, fault))) permanent.push(fault);
  return permanent.length < 2 || survives(permanent);
}
