/** Compares what a promise says with what was seen in a copy. */

import { findResources } from '../../../analysis/facts/primitives';
import { problemText } from '../../../analysis/judge/messages';
import { directoriesOf, type Service } from '../../../analysis/judge/services';
import type { Assessment } from '../../../analysis/recovery/assessment';
import { fencedMachines } from '../../../analysis/stress/fencing';
import type { Fork } from '../../../analysis/stress/fork';
import { lostOffers } from '../../../analysis/stress/lost-offers';
import { symptomText } from '../../../analysis/stress/messages';
import { clientSymptoms } from '../../../analysis/stress/symptoms';
import { entryOf } from '../../../kernel/records';
import { harmText } from '../../../search/messages';
import { joined } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Check, LabPromise } from '../../format/model';
import { failureOf } from '../checks';
import type { Failure } from '../failure';
import { lastingFailure, withLogs } from '../lasting-failure';
import { isReference } from '../machine-references';
import { unfinishedStarts } from '../unfinished-starts';
import type { Copy } from './copy';
import { MESSAGES } from './messages';
import { isVirtualRouter, servicesNamed } from './services';

/** Null if the service works for its clients, and all of it runs. */
export function outageOf({ observer, world }: Fork, service: Service): Failure | null {
  if (observer.isWell(service)) {
    const [lost] = lostOffers(observer, service);
    return lost ? { reason: symptomText(lost) } : null;
  }

  const { problem, missing } = observer.stateOf(service);
  const seen = problemText(problem ?? { kind: 'not-running', resource: missing ?? service.id });
  const reason = joined(seen, ...unfinishedStarts(world));
  const client = observer.baseline.endpoints.find((each) => each.service === service.id)?.client;
  if (problem?.kind === 'no-answer' && missing === null && client)
    return {
      reason,
      symptom: { kind: 'connection', from: client, host: problem.address, port: problem.port ?? undefined },
    };
  return { reason, symptom: { kind: 'resource', resource: missing ?? service.id } };
}

export function unserved({ served }: LabPromise, fork: Fork): Failure | null {
  return servicesNamed(fork.baseline, served).flatMap((service) => outageOf(fork, service) ?? [])[0] ?? null;
}

/** How the promised service has fared in this copy, by the promise's own time limit. */
export function assessServed({ served, within }: LabPromise, fork: Fork): Assessment {
  const { baseline } = fork;

  return fork.assess({
    expected: servicesNamed(baseline, served),
    limit: { ms: within * 1000, since: baseline.world.now },
  });
}

/** The longest time for which the promised service was down in this copy, in seconds. */
export const longestOutage = (promise: LabPromise, fork: Fork): number =>
  assessServed(promise, fork).longestOutageMs / 1000;

/** VRRP routers overlap briefly at each handover, so `sharedAddress` judges them at rest. */
export function secondHolder({ oneHolder }: LabPromise, { fork, doubles }: Copy): Failure | null {
  const services = servicesNamed(fork.baseline, oneHolder).filter((service) => !isVirtualRouter(service));
  const ids = services.flatMap((service) => [service, ...service.primitives]).map(({ id }) => id);
  // A guest that no cluster has started goes by its own name.
  for (const { resource, domain } of fork.baseline.observation.guests) if (ids.includes(resource)) ids.push(domain);
  const harm = [...doubles.values()].find((each) =>
    each.kind === 'two-writers'
      ? services.flatMap(directoriesOf).length > 0
      : 'what' in each && ids.includes(each.what),
  );
  return harm ? { reason: harmText(harm) } : null;
}

function sharedAddress({ oneHolder }: LabPromise, { baseline, observer }: Fork): Failure | null {
  const ids = servicesNamed(baseline, oneHolder).map(({ id }) => id);
  const shared = observer.latest.addresses.find(({ owner, holders }) => ids.includes(owner) && holders.length > 1);
  return shared ? { reason: harmText({ kind: 'active-twice', what: shared.address, machines: shared.holders }) } : null;
}

/** `excused` are the machines that the fault itself takes down. */
export function takenDown({ staysUp = [] }: LabPromise, fork: Fork, excused: readonly string[]): Failure | null {
  const lost = staysUp.find((name) => {
    const { power, boot } = entryOf(fork.world.machines, name) ?? {};
    const isUntouched = power === 'running' && boot === entryOf(fork.baseline.world.machines, name)?.boot;
    return !excused.includes(name) && (!isUntouched || fencedMachines(fork.observer).includes(name));
  });
  return lost ? { reason: MESSAGES.takenDown(lost) } : null;
}

/** With `mayInterrupt`, a client's error counts only if it lasts. */
export function lostWrites({ keepsWrites }: LabPromise, fork: Fork, mayInterrupt: boolean): Failure | null {
  const [symptom] = servicesNamed(fork.baseline, keepsWrites).flatMap((each) =>
    clientSymptoms(fork, each, mayInterrupt),
  );
  if (!symptom || symptom.kind === 'rule') return null;

  return { reason: symptomText(symptom), ...(symptom.kind === 'lost-writes' && { lostWrites: symptom.lost }) };
}

function wrongQuorum({ baseline: { topology }, world }: Fork): Failure | null {
  if (topology.nodes.length === 0) return { reason: MESSAGES.noQuorum };
  for (const cluster of new Set(topology.nodes.map((node) => node.cluster))) {
    const partitions = topology.nodes.flatMap((node) => {
      const { power, corosync } = entryOf(world.machines, node.machine) ?? {};
      const isQuorate = node.cluster === cluster && power === 'running' && corosync?.quorum.quorate;
      return isQuorate ? corosync.quorum.members.toSorted().join() : [];
    });
    const { size } = new Set(partitions);
    if (size !== 1) return { reason: size === 0 ? MESSAGES.noQuorum : MESSAGES.twoQuorums };
  }
  return null;
}

export function wrongFencing({ fencedBy }: LabPromise, { fork, fenceDevices }: Copy): Failure | null {
  if (fencedBy === undefined) return null;
  const { world, topology } = fork.baseline;
  const fenced = topology.nodes.filter(({ machine }) => fencedMachines(fork.observer).includes(machine));
  if (fenced.length === 0) return { reason: MESSAGES.nobodyFenced };

  const wanted = findResources(world, fencedBy)?.primitives.map(({ id }) => id) ?? [fencedBy];
  for (const { name, machine } of fenced) {
    const device = fenceDevices.get(name) ?? 'watchdog';
    if (!wanted.includes(device)) return { reason: MESSAGES.otherDevice(machine, device, fencedBy) };
  }
  return null;
}

async function firstFailure(checks: readonly Check[], world: World): Promise<Failure | null> {
  for (const check of checks) {
    const failure = await failureOf(check, world);
    if (failure) return failure;
  }
  return null;
}

/** What has to hold once the cluster is at rest. Commands for a machine in `lost` are left out, if another is left to run. */
export async function brokenAtRest(
  promise: LabPromise,
  fork: Fork,
  lost: readonly string[] = [],
): Promise<Failure | null> {
  const possible = promise.commands.filter(({ probe }) => !lost.some((name) => name === probe?.machine));
  return (
    unserved(promise, fork) ??
    sharedAddress(promise, fork) ??
    (promise.keepsQuorum ? wrongQuorum(fork) : null) ??
    firstFailure(possible.length > 0 ? possible : promise.commands, withLogs(fork.world))
  );
}

/**
 * A command for `runs(…)` or `spare(…)` is about a role, whichever node has it. One that fails before any fault looks for a
 * fault's traces, which a move doesn't leave.
 */
export async function brokenByMove(
  { commands, within }: LabPromise,
  before: World,
  moved: World,
): Promise<Failure | null> {
  const lasting: Check[] = [];
  for (const check of commands)
    if (check.probe && isReference(check.probe.machine) && !(await failureOf(check, withLogs(before))))
      lasting.push(check);
  return lasting.length > 0 ? lastingFailure(moved, within, (world) => firstFailure(lasting, world)) : null;
}

/** Steps that were latched, and conditions on how the student worked, say nothing about a later state. */
export async function unmetGoal({ keepsGoals = [], lab }: LabPromise, world: World): Promise<Failure | null> {
  for (const { id, level, latched, hidden, text, checks } of lab().goals) {
    if (keepsGoals === 'all' ? level !== 'required' || latched : !keepsGoals.includes(id)) continue;
    const lasting = checks.filter(({ invariant }) => invariant === undefined);
    const failure = await firstFailure(lasting, world);
    if (failure)
      return { ...failure, reason: hidden ? failure.reason : joined(failure.reason, MESSAGES.goalLost(text)) };
  }
  return null;
}

/** A session or a clock may take longer to return than the cluster, so the goals get the promise's time. */
export async function lostGoal(promise: LabPromise, world: World): Promise<Failure | null> {
  return promise.keepsGoals ? lastingFailure(world, promise.within, (later) => unmetGoal(promise, later)) : null;
}
