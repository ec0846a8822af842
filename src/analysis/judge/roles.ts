/** What a node's executor has started. */

import { weakMemoize } from '../../kernel/memoize';
import type { Machine } from '../../world/machine';
import type { ExecutorState } from '../../world/pacemaker';
import type { World } from '../../world/world';
import type { Primitive } from '../facts/primitives';
import type { Service } from './services';

const HEALTHY = ['0', '8'];

type Role = 'started' | 'promoted';

/** Without a clone's instance number. */
export const primitiveId = (resource: string): string => resource.replace(/:\d+$/, '');

/** Read from a node's executor, which unlike the CIB is right whichever partition the node is in. */
const rolesOf = weakMemoize((executor: ExecutorState): ReadonlyMap<string, Role> => {
  const { history, recurring } = executor;
  const unwell = new Set([
    ...stopsOf(executor).map(({ resource }) => resource),
    ...Object.values(recurring).flatMap(({ resource, lastRc }) => (HEALTHY.includes(String(lastRc)) ? [] : resource)),
  ]);
  const roles = new Map<string, Role>();
  for (const [key, { parameters, operations }] of Object.entries(history)) {
    if (!parameters || unwell.has(key)) continue;
    const last = operations[`${key}_last_0`]?.attributes;
    const hasMigratedHere = last?.operation !== 'start' && `${key}_migrate_from_0` in operations;
    if (hasMigratedHere || HEALTHY.includes(last?.['rc-code'] ?? ''))
      roles.set(primitiveId(key), last?.operation === 'promote' || last?.['rc-code'] === '8' ? 'promoted' : 'started');
  }
  return roles;
});

const stopsOf = ({ running }: ExecutorState) => running.filter(({ operation }) => operation === 'stop');

/** Whether two states of an executor differ at most in monitors that run, as they do most of the time. */
export function haveSameRoles(before: ExecutorState | undefined, after: ExecutorState | undefined): boolean {
  if (before === after) return true;
  if (!before || !after || before.history !== after.history || before.recurring !== after.recurring) return false;
  return stopsOf(before).length + stopsOf(after).length === 0;
}

/** The role in which a primitive runs on a machine; null unless it is started, healthy and not being stopped. */
export function roleOn({ power, pacemaker }: Machine, id: string): Role | null {
  return power === 'running' && pacemaker ? (rolesOf(pacemaker.executor).get(id) ?? null) : null;
}

/** Whether a node's executor has no result for a primitive, as between a cleanup and the probe that follows it. */
export function awaitsProbe({ power, pacemaker }: Machine, id: string): boolean {
  if (power !== 'running' || !pacemaker) return false;

  return Object.entries(pacemaker.executor.history).every(
    ([key, { operations }]) => primitiveId(key) !== id || Object.keys(operations).length === 0,
  );
}

export const promotedOn = ({ machines }: World, id: string): string[] =>
  Object.values(machines).flatMap((each) => (roleOn(each, id) === 'promoted' ? each.name : []));

/** Where a primitive does its work: in the promoted instance, if there is one. */
export const holderOf = (machines: readonly Machine[], id: string): Machine | undefined =>
  machines.find((each) => roleOn(each, id) === 'promoted') ?? machines.find((each) => roleOn(each, id));

/** Whether every primitive of a service runs on a machine, and one of them is promoted if it can be. */
export function runsOn(machine: Machine, { kind, primitives }: Service): boolean {
  const roles = primitives.map(({ id }) => roleOn(machine, id));
  return !roles.includes(null) && (kind !== 'promotable' || roles.includes('promoted'));
}

/** The call ids of a primitive's failures that are on record on a machine. */
export function failedCalls(machine: Machine, { id }: Primitive): string[] {
  return Object.entries(machine.pacemaker?.executor.history ?? {}).flatMap(([key, { operations }]) => {
    const failure = operations[`${key}_last_failure_0`]?.attributes;
    // A probe that finds the resource running is recorded there too.
    const hasFailed = primitiveId(key) === id && failure !== undefined && !HEALTHY.includes(failure['rc-code'] ?? '');
    return hasFailed ? (failure['call-id'] ?? '') : [];
  });
}

/** The first primitive of a service with a failure on record on a machine. */
export function failedOn(machine: Machine, { primitives }: Service): Primitive | undefined {
  return primitives.find((primitive) => failedCalls(machine, primitive).length > 0);
}
