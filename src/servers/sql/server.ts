import { recover } from '../../kernel/expected-errors';
import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { commandName } from '../../machine/command-name';
import type { DaemonBehaviour } from '../../machine/daemon';
import {
  type Actor,
  FileError,
  parentPath,
  peekInode,
  permitted,
  placeInode,
  realPath,
  removeFileIfThere,
} from '../../machine/files';
import { holdLogs } from '../../machine/held-files';
import { processesOf } from '../../machine/process-records';
import { noticePortLabel } from '../../machine/selinux/ports';
import { serviceExited } from '../../machine/units';
import { isAddress } from '../../network/addresses';
import { holdsAddress } from '../../network/interfaces';
import { resolveHost } from '../../network/resolve';
import { closeSocketsOf, listen } from '../../network/sockets';
import { writeOrDrop } from '../../storage/full-disk';
import type { Machine } from '../../world/machine';
import type { DaemonPart } from '../../world/unit';
import type { World } from '../../world/world';
import { DiskLostError, SqlError, StalledError } from './errors';
import type { Dialect } from './tokens';

/** What a database server's main process keeps in its memory. */
export interface Server {
  readonly pid: number;
  readonly owner: Actor;
  readonly datadir: string;
  readonly port: number;
  /** Real paths of its Unix sockets. */
  readonly sockets: readonly string[];
  readonly pidFile: string;
  /** Null: the journal. */
  readonly log: string | null;
  /** Its configuration as it was read. */
  readonly settings: Readonly<Record<string, string>>;
}

/** A server doesn't come up: what it logs before it exits. */
export class ServerStartError extends Error {}

/** The configuration and the state of a main process, as one object. `daemon` must not be a draft. */
export const serverIn = weakMemoize(
  ({ memory = '{}', replication }: DaemonPart): Server => ({ ...JSON.parse(memory), ...replication }),
);

export function serversOn<S extends Server>(machine: Machine, kind: Dialect): S[] {
  return processesOf(machine)
    .filter(({ daemon }) => daemon?.kind === kind && daemon.memory)
    .map(({ daemon }) => serverIn(daemon as DaemonPart) as S);
}

export function remember<S extends Server>(machine: Machine, kind: Dialect, server: S): void {
  const record = machine.processes[server.pid];
  // Working in the data directory, it keeps that file system busy.
  if (record)
    Object.assign(record, {
      uid: server.owner.uid,
      cwd: server.datadir,
      daemon: { kind, role: 'main', memory: JSON.stringify(server) },
    });
}

/** Why somebody can't make files in a directory; null: they can. */
export function obstacleIn(machine: Machine, directory: string, actor: Actor): string | null {
  if (peekInode(machine, directory)?.kind !== 'directory') return 'No such file or directory';
  const inode = peekInode(machine, directory, { as: actor });
  return inode && permitted(inode, actor, 3) ? null : 'Permission denied';
}

/** Listens on an address or a host's name, which the machine must have unless `isFree`. Gives why it can't. */
export function bind(
  world: World,
  machine: Machine,
  pid: number,
  host: string,
  port: number,
  { isFree = false } = {},
): string | null {
  const isEvery = ['*', '0.0.0.0', '::'].includes(host);
  const address =
    isEvery || isAddress(host) ? host : resolveHost(world, machine.name, host).find((each) => !each.includes(':'));
  if (address === undefined) return 'Name or service not known';
  if (!isEvery && !isFree && !holdsAddress(world, machine, address)) return 'Cannot assign requested address';
  const { command = '', unit = null } = machine.processes[pid] ?? {};
  noticePortLabel(world, machine, pid, port);
  return listen(machine, { protocol: 'tcp', address, port, process: commandName(command), pid, unit })
    ? null
    : 'Address already in use';
}

/** Makes a Unix socket, also over one that a killed server has left, and gives its real path. */
export function bindSocket(
  world: World,
  machine: Machine,
  path: string,
  { uid, gid, groups }: Actor,
  complaint: (reason: string) => string,
): string {
  const obstacle = obstacleIn(machine, parentPath(path), { uid, gid, groups });
  if (obstacle) throw new ServerStartError(complaint(obstacle));
  const real = realPath(machine, path);
  const isTaken = [...serversOn(machine, 'mysql'), ...serversOn(machine, 'postgres')].some(({ sockets }) =>
    sockets.includes(real),
  );
  if (isTaken || (peekInode(machine, real)?.kind ?? 'socket') !== 'socket')
    throw new ServerStartError(complaint('Address already in use'));
  const time = world.epoch + world.now;
  removeFileIfThere(machine, real, time);
  placeInode(machine, real, { kind: 'socket', major: 0, minor: 0, mode: 0o777, uid, gid, mtime: time }, { time });
  return real;
}

/** False: the log can't be written. */
export function appendLog(
  world: World,
  machine: Machine,
  { pid, log, owner }: Pick<Server, 'log' | 'owner'> & { pid?: number },
  text: string,
): boolean {
  return recover(FileError, false, () => {
    if (!log) return false;
    writeOrDrop(machine, log, text, { as: owner, time: world.epoch + world.now, append: true, mode: 0o640 });
    if (pid !== undefined) holdLogs(world, machine, pid, [log]);
    return true;
  });
}

/** The server serves no more. Only one that ends in order takes its files along. */
export function release(world: World, machine: Machine, server: Server, isOrderly: boolean): void {
  if (isOrderly)
    for (const path of [server.pidFile, ...server.sockets]) removeFileIfThere(machine, path, world.epoch + world.now);
  closeSocketsOf(machine, server.pid);
  for (const { pid, ppid } of Object.values(machine.processes)) if (ppid === server.pid) delete machine.processes[pid];
  delete machine.processes[server.pid]?.daemon;
}

type Answer<S> = (world: World, machine: Machine, server: S, signal?: string) => void;

/** What signals do to a server, whoever has started it. */
export function daemonOf<S extends Server>(kind: Dialect, shutDown: Answer<S>, reload?: Answer<S>): DaemonBehaviour {
  return {
    signal(world, machine, pid, signal) {
      const server = serversOn<S>(machine, kind).find((each) => each.pid === pid);
      if (server && signal === 'HUP') reload?.(world, machine, server);
      if (!server || ['HUP', 'USR1', 'USR2', 'CHLD', 'WINCH', 'ALRM', 'PIPE'].includes(signal)) return;
      const isOrderly = ['TERM', 'INT', 'QUIT'].includes(signal);
      if (isOrderly) shutDown(world, machine, server, signal);
      else release(world, machine, server, false);
      const unit = machine.processes[pid]?.unit;
      if (unit && entryOf(machine.units, unit)?.mainPid === pid)
        serviceExited(
          world,
          machine.name,
          unit,
          isOrderly ? { kind: 'exited', status: 0 } : { kind: 'signal', signal },
        );
      else delete machine.processes[pid];
    },
  };
}

/** Work on the data directory before there is a client to tell of its failure. */
export function onDisk(work: () => void): void {
  try {
    work();
  } catch (error) {
    if (error instanceof StalledError || error instanceof DiskLostError)
      throw new ServerStartError('Input/output error');
    if (!(error instanceof SqlError)) throw error;
    throw new ServerStartError(
      error.kind === 'full' || error.kind === 'no-space'
        ? 'No space left on device'
        : `could not ${error.kind === 'unreadable' ? 'read' : 'write'} '${error.subject}'`,
    );
  }
}

/** Has a unit's server do something, if it runs. */
export function tellUnitServer<S extends Server>(
  world: World,
  machine: Machine,
  unit: string,
  kind: Dialect,
  answer: Answer<S>,
): void {
  for (const server of serversOn<S>(machine, kind))
    if (server.pid === entryOf(machine.units, unit)?.mainPid) answer(world, machine, server);
}
