/**
 * All writes to the live CIB go through this module. It updates the version counters, records the last writer, copies
 * the result to every member of the partition and schedules their disk writes.
 */

import { noteMulticast } from '../../corosync/rotation';
import { isPending, schedule } from '../../kernel/events';
import { recover } from '../../kernel/expected-errors';
import { randomHex } from '../../kernel/random';
import { parentPath } from '../../machine/files';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { withAttributes } from '../../xml/tree';
import { logInfo, logMessage } from '../journal';
import { hostOf, type PacemakerMachine, partition } from '../peers';
import { releaseOf } from '../release/profile';
import { ctime, unixMs } from '../time';
import { withBuildDefaults } from './build-defaults';
import { changeLines } from './change-log';
import { configurationChanged, countChange } from './count';
import { CIB_PATH, hasRoomForCib, readStoredCib, type StoredCib, storeCib } from './disk';
import { newCib } from './empty';
import { CibError } from './errors';
import { firstChange } from './first-change';
import { liveCib } from './live';
import { applyOperation, type CibOperation } from './operations';
import { checkCib } from './schema';
import { cibVersion, compareVersions } from './version';

declare module '../../kernel/events' {
  interface EventMap {
    /** A machine's CIB manager writes the configuration to its disk. */
    'pacemaker.cib-store': { machine: string };
    /** A client changed the CIB, and the DC must react. `machine` is where the client ran. */
    'pacemaker.cib-changed': {
      machine: string;
      configuration: boolean;
      client: string;
      by: string | null;
      /** Whether the client edited the CIB in place. Only a replacement is followed by an election. */
      isPatch?: boolean;
    };
  }
}

/** The user and client to record in `update-user` and `update-client`. */
export interface CibWriter {
  readonly user: string;
  readonly client: string;
}

const CONTROLLER: CibWriter = { user: 'hacluster', client: 'crmd' };
export const ATTRIBUTE_MANAGER: CibWriter = { user: 'hacluster', client: 'attrd' };

/** Logged request names that differ from the usual `cib_KIND`. */
const REQUESTS: Readonly<Partial<Record<CibOperation['kind'], string>>> = { patch: 'cib_apply_diff' };

/** The duration of a disk write in ms. Changes made during a write are stored together afterwards. */
const WRITE_TIME = 12;

/** Writes the machine's CIB to disk. */
export function writeCib(world: World, payload: { machine: string }): void {
  const machine = world.machines[payload.machine];
  const cib = machine ? liveCib(machine) : null;
  if (!machine?.pacemaker || !cib || machine.pacemaker.hasStoppedStoring) return;

  if (hasRoomForCib(machine)) {
    machine.pacemaker.storedAt = world.now;
    storeCib(world, machine, cib);
    return;
  }

  machine.pacemaker.hasStoppedStoring = true;
  const file = `${parentPath(CIB_PATH)}/cib.${randomHex(world, 6)}`;
  const failure = [
    `flushing ${file}: No space left on device (28)`,
    `Changes couldn't be written to ${file}`,
    `Disabling CIB disk writes after failure: process ${machine.nextPid++} exited 73`,
  ];
  for (const line of failure) logMessage(world, machine, 'based', 'error', line);
}

/** Replaces a CIB manager's copy, without writing it to disk or telling anyone. */
export function installCib(state: { cib: Element | null }, cib: Element): void {
  // A frozen value is not searched for drafts at the end of each transaction.
  state.cib = Object.freeze(cib);
}

/**
 * Sets a machine's copy of the CIB, and schedules a disk write if the configuration differs from `stored`, which is the
 * CIB already on disk or about to be written.
 */
function setCopy(
  world: World,
  machine: PacemakerMachine,
  cib: Element,
  stored: Element | null = liveCib(machine),
): void {
  const { name } = machine;
  installCib(machine.pacemaker, cib);
  if (stored && !configurationChanged(stored, cib)) return;
  const wait = (machine.pacemaker.storedAt ?? -WRITE_TIME) + WRITE_TIME - world.now;
  const key = `pacemaker.cib-store:${name}`;
  if (wait <= 0) writeCib(world, { machine: name });
  else if (!isPending(world, key))
    schedule(world, wait, 'pacemaker.cib-store', { machine: name }, { machine: name, key });
}

/** Loads the CIB from disk when the CIB manager starts. Returns whether the file was good, missing or corrupt. */
export function openCib(world: World, machine: PacemakerMachine): StoredCib['found'] {
  const { cib, found } = readStoredCib(machine, withBuildDefaults(newCib(0, releaseOf(world)), machine));
  if (found === 'good') setCopy(world, machine, cib, cib);
  else setCopy(world, machine, withAttributes(cib, { 'cib-last-written': ctime(unixMs(world)) }), null);
  return found;
}

/** Discards the in-memory CIB when the CIB manager exits. Unwritten changes are lost. */
export function closeCib(machine: PacemakerMachine): void {
  const state: { cib: Element | null } = machine.pacemaker;
  state.cib = null;
  delete machine.pacemaker.hasStoppedStoring;
}

/** Applies a client's operation to the partition's CIB, notifies the DC and returns the new CIB. Throws CibError. */
export function changeLiveCib(world: World, machineName: string, operation: CibOperation, writer: CibWriter): Element {
  const machine = hostOf(world, world.machines[machineName]);
  const before = machine ? liveCib(machine) : null;
  if (!before) throw new CibError('ENOTCONN');
  const change = (cib: Element) => countChange(cib, applyOperation(cib, operation, releaseOf(world)), operation.kind);
  const after = changePartition(
    world,
    machineName,
    before,
    change,
    writer,
    REQUESTS[operation.kind] ?? `cib_${operation.kind}`,
    (changed) => checkCib(changed, before, releaseOf(world)),
  );
  if (after === before) return before;
  const configuration = configurationChanged(before, after);
  const by = configuration ? firstChange(before, after) : null;
  schedule(world, 0, 'pacemaker.cib-changed', {
    machine: machineName,
    configuration,
    client: writer.client,
    by,
    ...(operation.kind !== 'replace' && operation.kind !== 'erase' && { isPatch: true }),
  });
  return after;
}

/**
 * Applies a daemon's edit to the partition's CIB. The result is not validated, and the caller must notify the DC if
 * necessary.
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
 * Applies a change on every member of the partition. Members with equal copies share one result. A member whose copy is
 * not yet synchronized applies the change separately, and keeps its copy if that fails. `check` validates a new
 * configuration before any member receives it.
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
    return configurationChanged(cib, changed)
      ? withAttributes(changed, lastWriterAttributes(world, origin, writer))
      : changed;
  };
  const after = stamped(before);
  if (after !== before && configurationChanged(before, after)) check?.(after);
  const logged =
    after !== before && configurationChanged(before, after)
      ? changeLines(before, after, releaseOf(world).cib.xmlStyle)
      : [];
  const completed = `Completed ${request} operation for section 'all': OK (rc=0, origin=${origin}/${writer.client}/2, version=${Object.values(cibVersion(after)).join('.')})`;
  noteMulticast(world, machineName);
  for (const member of partition(world, machineName)) {
    const present = liveCib(member);
    if (!present) continue;
    if (logged.length > 0) logInfo(world, member, 'based', ...logged, completed);
    const next =
      present === before
        ? after
        : isSynchronized(present, before)
          ? updateSynchronized(present, before, after)
          : changeOrKeep(() => stamped(present), present);
    if (next !== present) setCopy(world, member, next);
  }
  return after;
}

/** Whether two copies of the CIB are synchronized, in which case only their last-writer attributes can differ. */
function isSynchronized(one: Element, other: Element): boolean {
  return one.children === other.children && compareVersions(cibVersion(one), cibVersion(other)) === 0;
}

/** Updates a synchronized copy, which keeps its own last-writer attributes until the configuration changes. */
function updateSynchronized(twin: Element, before: Element, after: Element): Element {
  if (after === before) return twin;
  if (configurationChanged(before, after)) return after;
  const own = Object.entries(twin.attributes).filter(
    ([name]) => name.startsWith('update-') || name === 'cib-last-written',
  );
  return withAttributes(after, Object.fromEntries(own));
}

/** Returns the result of `change`, or `otherwise` if it throws a CibError. */
function changeOrKeep(change: () => Element, otherwise: Element): Element {
  return recover(CibError, otherwise, () => change());
}

/** The attributes that record who last changed the configuration, and when. */
function lastWriterAttributes(world: World, origin: string, writer: CibWriter): Record<string, string> {
  return {
    'cib-last-written': ctime(unixMs(world)),
    'update-origin': origin,
    'update-client': releaseOf(world).daemons.updateClient(writer),
    'update-user': writer.user,
  };
}

/** Copies the newest CIB to all members, preferring the DC's if versions tie. Returns the member that supplied it. */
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
  const chosen = withAttributes(best, { crm_feature_set: releaseOf(world).featureSet });
  const replacement = withAttributes(chosen, lastWriterAttributes(world, source.pacemaker.nodeName, CONTROLLER));
  for (const member of members) {
    const present = liveCib(member);
    const replaced = present && member.name !== source.name && configurationChanged(present, chosen);
    setCopy(world, member, replaced ? replacement : chosen);
  }
  return source;
}
