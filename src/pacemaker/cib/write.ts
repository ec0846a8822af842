/**
 * The one way to another live CIB. Whoever changes it, the versions are counted, the last writer of the configuration is
 * noted in it, all members of the partition have it, and their disks follow.
 */

import { isPending, schedule } from '../../kernel/events';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { withAttributes } from '../../xml/tree';
import { inform } from '../journal';
import { hostOf, type PacemakerMachine, partition } from '../peers';
import { ctime, unixMs } from '../time';
import { withBuildDefaults } from './build-defaults';
import { changeLines } from './change-log';
import { configurationChanged, countChange } from './count';
import { readStoredCib, type StoredCib, storeCib } from './disk';
import { newCib } from './empty';
import { CibError } from './errors';
import { firstChange } from './first-change';
import { liveCib } from './live';
import { applyOperation, type CibOperation } from './operations';
import { checkCib } from './schema';
import { cibVersion, compareVersions, FEATURE_SET } from './version';

declare module '../../kernel/events' {
  interface EventMap {
    /** A machine's CIB manager writes the configuration to its disk. */
    'pacemaker.cib-store': { machine: string };
    /** A client changed a partition's CIB: its designated controller looks at it. `machine`: where the client ran. */
    'pacemaker.cib-changed': { machine: string; configuration: boolean; client: string; by: string | null };
  }
}

/** Who changes a live CIB: goes into `update-client` and `update-user`. */
export interface CibWriter {
  readonly user: string;
  readonly client: string;
}

const CONTROLLER: CibWriter = { user: 'hacluster', client: 'crmd' };
export const ATTRIBUTE_MANAGER: CibWriter = { user: 'hacluster', client: 'attrd' };

/** The log's names of the operations that it doesn't call cib_KIND. */
const REQUESTS: Readonly<Partial<Record<CibOperation['kind'], string>>> = { patch: 'cib_apply_diff' };

/** A write of the configuration takes so long; what changes meanwhile is written together after it. */
const WRITE_TIME = 12;

/** The write that was waited for. */
export function writeCib(world: World, payload: { machine: string }): void {
  const machine = world.machines[payload.machine];
  const cib = machine ? liveCib(machine) : null;
  if (!machine?.pacemaker || !cib) return;
  machine.pacemaker.storedAt = world.now;
  storeCib(world, machine, cib);
}

/** Gives a machine its copy. `stored`: the CIB whose configuration its disk has, or will have by the write that is due. */
function put(world: World, machine: PacemakerMachine, cib: Element, stored: Element | null = liveCib(machine)): void {
  const { name } = machine;
  const state: { cib: Element | null } = machine.pacemaker;
  // Frozen, it isn't searched for drafts at the end of each transaction.
  state.cib = Object.freeze(cib);
  if (stored && !configurationChanged(stored, cib)) return;
  const wait = (machine.pacemaker.storedAt ?? -WRITE_TIME) + WRITE_TIME - world.now;
  const key = `pacemaker.cib-store:${name}`;
  if (wait <= 0) writeCib(world, { machine: name });
  else if (!isPending(world, key))
    schedule(world, wait, 'pacemaker.cib-store', { machine: name }, { machine: name, key });
}

/** A CIB manager starts with what its disk holds. Says how it found that. */
export function openCib(world: World, machine: PacemakerMachine): StoredCib['found'] {
  const { cib, found } = readStoredCib(machine, withBuildDefaults(newCib(0), world, machine));
  if (found === 'good') put(world, machine, cib, cib);
  else put(world, machine, withAttributes(cib, { 'cib-last-written': ctime(unixMs(world)) }), null);
  return found;
}

/** A CIB manager ends: what it hasn't written is gone. */
export function closeCib(machine: PacemakerMachine): void {
  const state: { cib: Element | null } = machine.pacemaker;
  state.cib = null;
}

/**
 * A client's operation on the CIB of a machine's partition. Gives the machine's CIB after it, which the designated
 * controller will look at. Throws CibError.
 */
export function changeLiveCib(world: World, machineName: string, operation: CibOperation, writer: CibWriter): Element {
  const machine = hostOf(world, world.machines[machineName]);
  const before = machine ? liveCib(machine) : null;
  if (!before) throw new CibError('ENOTCONN');
  const change = (cib: Element) => countChange(cib, applyOperation(cib, operation), operation.kind);
  const after = changePartition(
    world,
    machineName,
    before,
    change,
    writer,
    REQUESTS[operation.kind] ?? `cib_${operation.kind}`,
    (changed) => checkCib(changed, before),
  );
  if (after === before) return before;
  const configuration = configurationChanged(before, after);
  const by = configuration ? firstChange(before, after) : null;
  schedule(world, 0, 'pacemaker.cib-changed', { machine: machineName, configuration, client: writer.client, by });
  return after;
}

/**
 * A daemon's change of the CIB in a machine's partition, as a function of CIB values. It isn't checked against the
 * schema, and the daemon itself tells the designated controller what that should know.
 */
export function editLiveCib(
  world: World,
  machineName: string,
  edit: (cib: Element) => Element,
  writer: CibWriter = CONTROLLER,
): void {
  const machine = hostOf(world, world.machines[machineName]);
  const before = machine ? liveCib(machine) : null;
  if (before)
    changePartition(world, machineName, before, (cib) => countChange(cib, edit(cib), 'modify'), writer, 'cib_modify');
}

/**
 * Members whose copies are equal share the result; one whose copy differs (nobody has synchronized them yet) changes its
 * own, and keeps it where the change can't be made. `check` sees a new configuration before anybody has it.
 */
function changePartition(
  world: World,
  machineName: string,
  before: Element,
  change: (cib: Element) => Element,
  writer: CibWriter,
  request: string,
  check?: (changed: Element) => void,
): Element {
  const origin = hostOf(world, world.machines[machineName])?.pacemaker?.nodeName ?? machineName;
  const stamped = (cib: Element): Element => {
    const changed = change(cib);
    return configurationChanged(cib, changed) ? withAttributes(changed, stamp(world, origin, writer)) : changed;
  };
  const after = stamped(before);
  if (after !== before && configurationChanged(before, after)) check?.(after);
  const logged = after !== before && configurationChanged(before, after) ? changeLines(before, after) : [];
  const completed = `Completed ${request} operation for section 'all': OK (rc=0, origin=${origin}/${writer.client}/2, version=${Object.values(cibVersion(after)).join('.')})`;
  for (const member of partition(world, machineName)) {
    const present = liveCib(member);
    if (!present) continue;
    if (logged.length > 0) inform(world, member, 'based', ...logged, completed);
    const next =
      present === before
        ? after
        : isTwin(present, before)
          ? twinAfter(present, before, after)
          : tolerant(() => stamped(present), present);
    if (next !== present) put(world, member, next);
  }
  return after;
}

/** Copies that were synchronized differ at most in who wrote them last. */
function isTwin(one: Element, other: Element): boolean {
  return one.children === other.children && compareVersions(cibVersion(one), cibVersion(other)) === 0;
}

/** They do so until the configuration is changed again. */
function twinAfter(twin: Element, before: Element, after: Element): Element {
  if (after === before) return twin;
  if (configurationChanged(before, after)) return after;
  const own = Object.entries(twin.attributes).filter(
    ([name]) => name.startsWith('update-') || name === 'cib-last-written',
  );
  return withAttributes(after, Object.fromEntries(own));
}

/** Result of a change on a copy that differs: one that can't be made there is left out. */
function tolerant(change: () => Element, otherwise: Element): Element {
  try {
    return change();
  } catch (error) {
    if (error instanceof CibError) return otherwise;
    throw error;
  }
}

/** The attributes that tell who changed the configuration last. */
function stamp(world: World, origin: string, writer: CibWriter): Record<string, string> {
  return {
    'cib-last-written': ctime(unixMs(world)),
    'update-origin': origin,
    'update-client': writer.client,
    'update-user': writer.user,
  };
}

/** The newest CIB among the members (the DC's own where versions tie) is given to all of them. Gives whose it was. */
export function synchronizeCib(
  world: World,
  dc: PacemakerMachine,
  members: readonly PacemakerMachine[],
): PacemakerMachine {
  let best = liveCib(dc) as Element;
  let source = dc;
  for (const member of members) {
    const cib = liveCib(member);
    if (cib && compareVersions(cibVersion(cib), cibVersion(best)) > 0) {
      best = cib;
      source = member;
    }
  }
  const chosen = withAttributes(best, { crm_feature_set: FEATURE_SET });
  const replacement = withAttributes(chosen, stamp(world, source.pacemaker.nodeName, CONTROLLER));
  for (const member of members) {
    const present = liveCib(member);
    const replaced = present && member.name !== source.name && configurationChanged(present, chosen);
    put(world, member, replaced ? replacement : chosen);
  }
  return source;
}
