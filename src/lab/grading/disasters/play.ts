import { RECOVERY_MS } from '../../../analysis/recovery/watch';
import { askForOrders, reportOf } from '../../../analysis/shop/customers';
import type { Fault } from '../../../faults/fault';
import { newEntries } from '../../../faults/watchers/watcher';
import { weakMemoize } from '../../../kernel/memoize';
import { entryOf } from '../../../kernel/records';
import type { Pause } from '../../../kernel/runtime';
import { joined } from '../../../text/translated';
import type { World } from '../../../world/world';
import {
  type Absentee,
  absenteesIn,
  clearFailures,
  repairHardware,
  startClusters,
  unlockLastPrimary,
} from './administrator';
import { MESSAGES, OUTCOMES } from './messages';
import type { Scenario } from './scenarios';
import { type Command, type Outage, ShopCopy, worseOf } from './shop-copy';
import { clusterPeers } from './targets';
import { type Breach, lostOrders, unjudged, watchUntilRest } from './watch';

/** What came of a scenario. */
export interface Run {
  /** Null if the customers were served throughout. */
  readonly breach: Breach | null;
  readonly outage: Outage;
  readonly longestWaitMs: number;
  readonly rescues: readonly Command[];
  readonly absentees: readonly Absentee[];
  readonly moments: [World, ...World[]];
  readonly beforeRepair: World;
  readonly world: World;
}

/** Orders just before a fault may not have reached every disk yet, and those just after it mark the outage's start. */
function amidOrders<Result>(copy: ShopCopy, act: () => Result): Result {
  copy.order();
  const result = act();
  copy.order();
  return result;
}

async function cutPower(copy: ShopCopy, { machine, isSudden }: NonNullable<Scenario['powerCut']>, within: number) {
  if (isSudden) await copy.orderLater();
  const breach = isSudden ? null : await watchUntilRest(copy, { within, mayStayClosed: true });

  if (!breach) amidOrders(copy, () => copy.kill(machine));
  return breach;
}

/**
 * A machine that nothing has reset wakes before it hears from its cluster. Otherwise, luck would decide whether it learns
 * in time that another has taken over.
 */
async function wake(copy: ShopCopy, name: string, within: number): Promise<Breach | null> {
  const machine = entryOf(copy.start.machines, name);
  if (!machine || copy.dead.has(name) || entryOf(copy.world.machines, name)?.power !== 'paused') return null;

  const cuts = clusterPeers(copy.start, machine).map(
    (peer): Fault => ({ kind: 'link', from: name, to: peer.name, cut: true }),
  );
  amidOrders(copy, () => copy.inject(...cuts, { kind: 'power', machine: name, action: 'thaw' }));

  const breach = await watchUntilRest(copy, { within });
  return breach && cuts.length > 0 ? { ...breach, reason: joined(breach.reason, MESSAGES.wokeAlone(name)) } : breach;
}

/** A simulated cache holds a whole file system, and so goes on listing what its disk has lost. */
function tornDisk({ start, world }: ShopCopy): Breach | null {
  const torn = newEntries(start, world).find(({ kind }) => kind === 'filesystem.torn');
  return torn ? { outcome: OUTCOMES.torn, reason: MESSAGES.torn(torn.machine ?? '') } : null;
}

/** The customers ask for all their orders. */
function audit(copy: ShopCopy): Breach | null {
  askForOrders(copy.sandbox.runtime);
  const { unverified, waitingSince } = reportOf(copy.world);
  const hasList = unverified === 0 && waitingSince === null;

  return (
    lostOrders(copy.world) ?? tornDisk(copy) ?? (hasList ? null : { outcome: OUTCOMES.noList, reason: MESSAGES.noList })
  );
}

/** Causes a scenario's faults, and follows the shop until it is at rest. */
async function endure(scenario: Scenario, copy: ShopCopy, within: number): Promise<Breach | null> {
  const { strike, powerCut, sleeper, staysOff, mayStayClosed = false } = scenario;
  if (staysOff && sleeper !== undefined) copy.doomed.add(sleeper);
  copy.setExcused(mayStayClosed);
  if (!amidOrders(copy, () => strike(copy))) return unjudged(MESSAGES.impossible);

  return (
    (powerCut && (await cutPower(copy, powerCut, within))) ??
    (await watchUntilRest(copy, { within, mayStayClosed })) ??
    (sleeper === undefined ? null : await wake(copy, sleeper, within)) ??
    (copy.isOpen ? audit(copy) : null)
  );
}

async function repair({ powerCut, lostMachine }: Scenario, copy: ShopCopy, within: number): Promise<Breach | null> {
  copy.setExcused(false);
  copy.doomed.clear();
  const atRest = copy.world;
  repairHardware(copy, lostMachine);

  // The design has repaired everything by itself, or nothing can be repaired.
  if (copy.isOpen && copy.world.history === atRest.history) return null;

  copy.order();

  const step = async () => {
    if (powerCut && !copy.isOpen) await unlockLastPrimary(copy, powerCut.machine);
  };
  return (await watchUntilRest(copy, { within, step })) ?? audit(copy);
}

/** A simulated machine boots far faster than a server, so its return may be all that reopened the shop. */
function wasBackFirst(name: string, { moments }: Run): boolean {
  const firstBoot = entryOf(moments[0].machines, name)?.boot;

  return moments.some(({ machines, shop }) => {
    const machine = entryOf(machines, name);
    return machine?.power === 'running' && machine.boot !== firstBoot && shop?.waitingSince !== null;
  });
}

const sharedRuns = weakMemoize((_: World) => new Map<string, Run>());

/** Plays a scenario's faults and their repair on a copy. What `pause` throws cancels it. */
export async function playScenario(scenario: Scenario, start: World, within: number, pause?: Pause): Promise<Run> {
  // A longer limit also has the shop watched for longer.
  const key = within * 1000 <= RECOVERY_MS ? scenario.sharedAs : undefined;
  const known = key === undefined ? undefined : sharedRuns(start).get(key);
  if (known && known.longestWaitMs <= within * 1000) return known;

  const copy = new ShopCopy(start, pause);
  const early = await endure(scenario, copy, within);
  const beforeRepair = copy.world;
  const breach = early ?? (await repair(scenario, copy, within));

  const { outage, longestWaitMs, rescues, moments, world } = copy;
  const earlier = absenteesIn(start, start).map(({ machine }) => machine);
  const absentees = absenteesIn(world, start).filter(({ machine }) => !earlier.includes(machine));
  const run = { breach, outage, longestWaitMs, rescues, absentees, moments, beforeRepair, world };

  if (key !== undefined && !breach) sharedRuns(start).set(key, run);

  const { sleeper, staysOff } = scenario;
  if (breach || sleeper === undefined || staysOff || !wasBackFirst(sleeper, run)) return run;

  const slow = await playScenario({ ...scenario, staysOff: true }, start, within, pause);
  if (!slow.breach) return run;
  return { ...slow, breach: { ...slow.breach, reason: joined(slow.breach.reason, MESSAGES.unreplaced(sleeper)) } };
}

/** Continues a run with an administrator who brings its machines back into service. */
export async function playRejoin(run: Run, within: number, pause?: Pause): Promise<Run & { hadChores: boolean }> {
  const copy = new ShopCopy(run.world, pause);
  let breach: Breach | null = null;
  let hadChores = false;

  for (const chore of [startClusters, clearFailures]) {
    if (breach || !(await chore(copy, run.moments[0]))) continue;

    hadChores = true;
    breach = (await watchUntilRest(copy, { within })) ?? audit(copy);
  }

  return {
    ...run,
    breach,
    hadChores,
    outage: worseOf(run.outage, copy.outage),
    moments: [...run.moments, ...copy.moments.slice(1)],
    world: copy.world,
  };
}
