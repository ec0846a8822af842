/** What the picture of storage shows, in a sentence. */
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { LayerView } from '../../../../views/disk-view';
import type { Obstacle, SessionView } from '../../../../views/storage/storage-view';
import type { Headline, Statement } from './statement';
import { firstStorageSteps } from './storage-steps';

const unique = (names: readonly string[]) => [...new Set(names)];

/** A frozen machine keeps its mounts and sessions, but does nothing with them. */
const isRunning = ({ machines }: PublicView, name: string) => entryOf(machines, name)?.power === 'running';

/** The running machines whose mounts are stopped for this reason. */
function stoppedBy(view: PublicView, reason: Obstacle): string[] {
  const mounts = view.storage.layers.filter(
    ({ kind, machine }) => (kind === 'mount' || kind === 'share') && isRunning(view, machine),
  );
  return view.policy.showsDiagnosis
    ? unique(mounts.flatMap(({ machine, obstacle }) => (obstacle === reason ? machine : [])))
    : [];
}

/** Whether no target of a discovered server admits a running machine. A discovery also lists those meant for others. */
export function lacksAcl(view: PublicView, { machine, server, iscsi, state }: SessionView): boolean {
  const targets = view.storage.targets.filter((target) => target.server === server);
  const isServed = targets.some(({ name }) => name === iscsi?.target);
  if (!isServed || state !== 'known' || !view.policy.showsDiagnosis) return false;

  const isAdmitted = targets.some(({ isOpen, acls }) => isOpen || acls.some((acl) => acl.machines.includes(machine)));
  return !isAdmitted && isRunning(view, machine);
}

/** The locks of a node that has yet to be fenced. */
export function lockWaits(view: PublicView): Statement[] {
  const isUnclean = (name: string) => entryOf(view.machines, name)?.state === 'unclean';
  const holders = unique(view.storage.locks.flatMap(({ holder, file }) => (!file && isUnclean(holder) ? holder : [])));
  const subject = stoppedBy(view, 'locks').filter((name) => !isUnclean(name));

  return holders.length > 0 && subject.length > 0 ? [{ kind: 'locks-held', tone: 'warn', subject, holders }] : [];
}

/** The machines that write through a multipath device, one of whose paths is down. */
function onFewerPaths({ storage: { layers }, policy }: PublicView): string[] {
  const isWritten = (path: string) => layers.some(({ id, flow }) => id === path && flow === 'writes');
  const maps = layers.filter(
    ({ kind, below }) => kind === 'multipath' && below.some(isWritten) && policy.showsDiagnosis,
  );
  const isDown = (path: string) => layers.some(({ id, state }) => id === path && state === 'unusable');

  return unique(maps.flatMap(({ machine, below }) => (below.filter(isDown).length === 1 ? machine : [])));
}

/** The machines that were fenced, and still have mounts. Every shared disk among those refuses them. */
export function fencedMounts(view: PublicView): string[] {
  const users = view.policy.showsDiagnosis ? view.disks.flatMap((disk) => disk.users) : [];
  const isMounted = ({ mountedAt, layers }: LayerView): boolean => mountedAt !== undefined || layers.some(isMounted);
  const mounted = users.filter(({ layers }) => layers.some(isMounted));

  return unique(mounted.map(({ machine }) => machine)).filter(
    (name) =>
      isRunning(view, name) &&
      entryOf(view.machines, name)?.fence?.state === 'done' &&
      mounted.every(({ machine, isLockedOut }) => machine !== name || isLockedOut),
  );
}

/** Writes that are refused or held back although nothing has failed on their machine. */
export function stoppedWrites(view: PublicView): Statement[] {
  const fenced = fencedMounts(view);
  const refused = stoppedBy(view, 'reservation').filter((name) => !fenced.includes(name));
  const waiting = stoppedBy(view, 'grace');

  return [
    ...(refused.length > 0 ? [{ kind: 'writes-refused', tone: 'warn', subject: refused } as const] : []),
    ...(fenced.length > 0 ? [{ kind: 'fenced-mount', tone: 'warn', subject: fenced } as const] : []),
    ...(waiting.length > 0 ? [{ kind: 'awaits-grace', tone: 'warn', subject: waiting } as const] : []),
  ];
}

/** Whether the server has an ACL for the name in the machine's file, which iscsid hasn't read yet. */
const awaitsRestart = ({ storage }: PublicView, { machine, server }: SessionView): boolean =>
  storage.targets.some(
    (target) => target.server === server && target.acls.some((acl) => acl.awaitingRestart?.includes(machine)),
  );

export function storageProblems(view: PublicView): Statement[] {
  const unadmitted = view.storage.sessions.filter((session) => lacksAcl(view, session));
  const renamed = unique(unadmitted.flatMap((session) => (awaitsRestart(view, session) ? session.machine : [])));
  const [first, ...others] = unadmitted.filter((session) => !awaitsRestart(view, session));
  const writers = onFewerPaths(view);
  const statements: Statement[] = writers.length > 0 ? [{ kind: 'path-lost', tone: 'warn', subject: writers }] : [];

  if (renamed.length > 0) statements.push({ kind: 'old-initiator-name', tone: 'warn', subject: renamed });
  if (first) {
    const subject = unique(
      [first, ...others].flatMap(({ machine, server }) => (server === first.server ? machine : [])),
    );
    statements.push({ kind: 'no-acl', tone: 'warn', subject, server: first.server });
  }
  return statements;
}

/** The machines on which the first failing mount point gives I/O errors. */
function failingWrites(view: PublicView): Statement | undefined {
  const machines = stoppedBy(view, 'io-error');
  const mounts = view.storage.layers.filter(
    ({ kind, machine, obstacle }) => kind === 'mount' && obstacle === 'io-error' && machines.includes(machine),
  );
  const path = mounts[0]?.path;
  if (!path) return undefined;

  const subject = unique(mounts.flatMap((mount) => (mount.path === path ? mount.machine : [])));
  return { kind: 'writes-fail', tone: 'warn', subject, path };
}

/** While nothing runs that a verdict could be about, how far the storage has been built. */
export function storageProgress(view: PublicView, verdict: Headline): Statement[] {
  const { disks, targets } = view.storage;
  const hasServices = Object.values(view.resources).some(({ isFenceDevice }) => !isFenceDevice);
  if (hasServices || (verdict.kind !== 'no-cluster' && verdict.kind !== 'online')) return [];

  const sessions = view.storage.sessions.filter(({ machine }) => isRunning(view, machine));
  const cutOff = unique(
    sessions.flatMap(({ machine, state }) => (state === 'waiting' || state === 'failed' ? machine : [])),
  );
  if (cutOff.length > 0 && verdict.kind === 'no-cluster')
    return [{ kind: 'sessions-down', tone: 'warn', subject: cutOff }];

  const failing = failingWrites(view);
  if (failing) return [failing];

  const groups = disks.flatMap(({ areas }) => areas.flatMap(({ group }) => group ?? []));
  const { name, owner } = groups.findLast((group) => group.owner) ?? {};
  if (name && owner) return [{ kind: 'owns-group', tone: 'plain', subject: [name], machine: owner }];
  if (verdict.kind !== 'no-cluster') return [];

  const subject = unique(sessions.flatMap(({ machine, iscsi, state }) => (iscsi && state === 'up' ? machine : [])));
  if (subject.length > 0) return [{ kind: 'logged-in', tone: 'plain', subject }];

  const server = targets.find((target) => isRunning(view, target.server))?.server;
  const luns = targets.reduce((total, target) => total + (target.server === server ? target.lunCount : 0), 0);
  return server ? [{ kind: 'exports', tone: 'plain', subject: [server], luns }] : firstStorageSteps(view);
}
