/** Losing more than the design can bear is no finding. What it can bear is found by trying, with time between the losses. */

import { holderOf } from '../analysis/judge/roles';
import type { Baseline } from '../analysis/stress/baseline';
import { votersOf } from '../analysis/stress/faults';
import { machinesOf, storageServers } from '../analysis/stress/topology';
import { type Harm, isOutage } from './harm';
import type { Outcome } from './run';
import { isBrief, type Pair, type SearchFault } from './schedule';
import { spacedOut } from './spaced-out';

/** These last until somebody repairs them. Fencing or a restart ends the others. */
const LASTING = ['power-off', 'isolate', 'split', 'link', 'storage-path', 'quorum-device'];

/** The others pass by themselves and cost no node, so they excuse nothing. */
const isLoss = (fault: SearchFault) => !isBrief(fault) && fault.kind !== 'quorum-device-reset';

/** The machines that a fault may cost. Either side may lose an even split, so beside another fault both count. */
function victimsOf(baseline: Baseline, fault: SearchFault, isAlone: boolean): readonly string[] {
  const voters = votersOf(baseline);
  // Another fault may have moved the resource, so it could die on any node.
  if (fault.kind === 'kill')
    return isAlone
      ? [holderOf(machinesOf(baseline.topology, baseline.world), fault.resource)?.name ?? []].flat()
      : voters;
  const smallerSide = fault.kind === 'split' ? fault.sides[0] : [fault.machine];
  const isEven = ['split', 'isolate', 'link'].includes(fault.kind) && 2 * smallerSide.length === voters.length;
  return isEven && !isAlone ? voters : smallerSide;
}

/** An outage that a pair of faults has caused. */
export interface Outage {
  readonly baseline: Baseline;
  readonly pair: Pair;
  readonly outcome: Outcome;
  readonly harm: Harm;
  /** Plays other faults on the same cluster, which settles before each. */
  readonly trySpacedOut: (faults: readonly SearchFault[]) => Promise<Outcome>;
}

const lossesOf = ({ first, second }: Pair): SearchFault[] =>
  (!second || second.kind === 'repair' ? [first] : [first, second]).filter(isLoss);

const lastingLossesOf = (pair: Pair): SearchFault[] =>
  pair.second?.kind === 'repair' ? [] : lossesOf(pair).filter(({ kind }) => LASTING.includes(kind));

/** Whether the cluster avoids this outage when it has time between the losses. */
async function survives({ harm, trySpacedOut }: Outage, losses: readonly SearchFault[]): Promise<boolean> {
  const isSame = (other: Harm) =>
    other.kind === 'stays-down' && (harm.kind !== 'stays-down' || other.service === harm.service);
  const { quorate, harms } = await trySpacedOut(losses);
  // A service that is left running without quorum has only been lucky.
  return quorate.length > 0 && !harms.some(isSame);
}

/** An isolated node that keeps quorum can't know that it is the one that the clients have lost. */
function isolatedNodeWon({ pair, outcome }: Outage): boolean {
  return lastingLossesOf(pair).some((fault) => fault.kind === 'isolate' && outcome.quorate.includes(fault.machine));
}

/** The machines that the faults have spared could not run the service in any case. */
async function tooLittleLeft(outage: Outage): Promise<boolean> {
  const { baseline, pair, outcome, harm } = outage;
  const { topology } = baseline;
  const losses = lossesOf(pair);
  const victims = [...new Set(losses.flatMap((fault) => victimsOf(baseline, fault, losses.length === 1)))];

  // A replica that was away has no data to serve, and quorum is of no use without the disks.
  const mayLackData =
    (lastingLossesOf(pair).length > 0 && topology.services.some(({ kind }) => kind === 'promotable')) ||
    storageServers(topology).some((server) => victims.includes(server));

  // With votes and data left, the service should run. Survivors that only wait_for_all holds back do have the votes.
  const hasVotes = outcome.quorate.length > 0 || outcome.waitsForAll;
  if (harm.kind === 'stays-down' && hasVotes && !mayLackData) return false;

  if (votersOf(baseline).every((voter) => victims.includes(voter))) return true;
  const powerLosses = victims.map((machine): SearchFault => ({ kind: 'power-off', machine }));
  return !(await survives(outage, powerLosses));
}

/** What one fault does alone is for the ordinary stress test to report. A fence race is the exception, since timing decides it. */
async function oneFaultSuffices(outage: Outage): Promise<boolean> {
  const { pair, harm } = outage;
  const isFenceRace = harm.kind === 'no-node-left' && !pair.second && pair.first.kind === 'split';
  if (isFenceRace) return false;

  for (const fault of lossesOf(pair)) if (!(await survives(outage, [fault]))) return true;
  return false;
}

/** Both losses are permanent, and they end the service however far apart they come. */
async function timingIrrelevant(outage: Outage): Promise<boolean> {
  const lasting = lastingLossesOf(outage.pair);
  const permanent: SearchFault[] = [];
  for (const fault of lossesOf(outage.pair))
    if (lasting.includes(fault) || (await leavesNodeOut(outage, fault))) permanent.push(fault);
  return permanent.length === 2 && !(await survives(outage, permanent));
}

/** A failed node that doesn't rejoin after its fencing is as lost as one without power. */
async function leavesNodeOut({ baseline, trySpacedOut }: Outage, fault: SearchFault): Promise<boolean> {
  if (fault.kind !== 'freeze' && fault.kind !== 'reset' && fault.kind !== 'corosync') return false;
  const { quorate } = await trySpacedOut([fault]);
  return votersOf(baseline).includes(fault.machine) && !quorate.includes(fault.machine);
}

/** The rules that need fewer experiments come first. */
const EXCUSES = { isolatedNodeWon, tooLittleLeft, oneFaultSuffices, timingIrrelevant };

/** The name of the first rule that excuses an outage. */
export async function excuseFor(outage: Outage): Promise<string | undefined> {
  for (const [name, applies] of Object.entries(EXCUSES)) if (await applies(outage)) return name;
  return undefined;
}

/** The harms of an outcome that the cluster has to answer for. */
export async function unexcused(baseline: Baseline, pair: Pair, outcome: Outcome): Promise<Harm[]> {
  const trySpacedOut = (faults: readonly SearchFault[]) => spacedOut(baseline, faults);
  const harms: Harm[] = [];
  for (const harm of outcome.harms)
    if (!isOutage(harm) || !(await excuseFor({ baseline, pair, outcome, harm, trySpacedOut }))) harms.push(harm);
  return harms;
}
