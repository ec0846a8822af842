/** The one list of differences that are never shown. docs/reference/other-changes.md has it in words. */

import { isSame } from '../../../analysis/facts/meaning';
import { entryOf } from '../../../kernel/records';
import type { World } from '../../../world/world';
import { metaOf, optionOf, parameterOf } from '../../expressions/settings';
import { type Effect, isOfCluster, nameIn, resourceIn, topicOf } from '../fact';
import { BOOKKEEPING } from '../files';
import { type Change, isStored } from './change';

const names = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** Clocks, counters and the simulator's own records. */
export const WORLD_RECORDS = names(
  'now random sequence queue cause history watch steadyMonitors discardsLogs migration lab mock',
);

/** The same of a machine, and the memory of its running programs. Facts tell what runs, and with which settings. */
export const MACHINE_RECORDS = names(
  `boot bootedAt bootId earlierBootIds log logins notices sudoTimestamps domainId lastDomainId taps offReason stateReason
  completedMigration
  shutdown frozen stalledSince switchedOffBoot crowded units jobs nextJob jobResults processes nextPid fileLocks unsynced
  corosync pacemaker nfsd sbd kdump dlm qdevice qnetd booth keepalived qemu savedOs devices iscsi`,
);

/** Connections, caches and counters, at any depth below those fields. */
export const NESTED_RECORDS = names(
  `sockets connections neighbours arp leases manager activeConnections guests tap sessions lastSid handle lastHandle
  installedAt createdAt since generation preempted counters logged meta exposed peer sync behind wasQuorate alias`,
);

/** What mounting, activating and fencing write to a disk. */
export const DISK_RECORDS = names(
  'generation writers contention wrongBitmap seqno systemId hint createdAt createdOn slots events',
);

/** A comment in a configuration file. */
export const COMMENT = /^#(?!!|include)/;

/** Recreated at boot. */
export const VOLATILE_FILES = /^\/(proc|sys|dev|run)$/;

const LOGS = /^\/var\/log$/;
const TRACES = /\/(\.ssh\/known_hosts(\.old)?|\.rmtab|corosync\.conf\.\d{10})$/;

/** The first login makes it. What is put into it counts. */
export const SSH_DIRECTORY = /\/\.ssh$/;

/** Logs, histories and the files that daemons and tools keep for themselves. Only their owner, mode and label count. */
export const isRecordFile = (path: string): boolean =>
  [...BOOKKEEPING, LOGS, TRACES].some((pattern) => pattern.test(path));

/** What Pacemaker notes in the configuration. */
export const CIB_RECORDS = names('last-lrm-refresh dc-version have-watchdog cluster-infrastructure');

/** Daemons maintain these, but only an administrator gives them such a value. */
const DECIDED = /^(granted |quorum expected=|node transient (standby|maintenance)=|drbd \S+ connection=StandAlone)/;
const PASSING =
  /^(saveconfig|service \S+ (starting|failed)|mount \S+ hides|node attribute (master-\S+|\S+-data-status))$/;

/** Switching something on and off again often leaves its default written out. */
function restatesDefault({ subject, key, now }: Effect, start: World): boolean {
  const resource = resourceIn(subject) ?? '';
  const name = nameIn(key);
  const defaults = {
    property: optionOf(start, name),
    meta: metaOf(start, resource, name),
    parameter: parameterOf(start, resource, name),
  };
  return isSame(start, entryOf(defaults, topicOf(key)) ?? '', String(now));
}

/** Where a resource runs, what is under way, and a default that is written out. */
export function isHarmlessFact(effect: Effect, before: World): boolean {
  const { subject, key, now, was, isAutomatic } = effect;
  if (isAutomatic) return !DECIDED.test(`${key}=${now}`);
  if (!isOfCluster(subject) || was.now !== false) return PASSING.test(key);

  return key === 'meta target-role' ? now === 'Started' : restatesDefault(effect, before);
}

/** What a boot or a moving resource leaves behind, such as a mount point. It is harmless unless a command did it directly. */
export function isRoutine(change: Change): boolean {
  const { part, subject, key, now, boot } = change;
  if (part === 'file') return change.isNewDirectory || key.startsWith('file /var/lib/');
  if (part === 'data' || /^volume \S+ owner$/.test(key)) return true;

  const isDown = (key === 'power' && now !== 'running') || (now === false && boot === true);
  return !isStored(change) && !isOfCluster(subject) && !isDown;
}
