import { changedMachines } from '../../kernel/changed-machines';
import { cancelEvent, type EventHandlers, isPending, schedule } from '../../kernel/events';
import type { Reaction } from '../../kernel/kernel';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import { peekInode } from '../../machine/files';
import { kernelLog } from '../../machine/log';
import { isWritable } from '../../storage/cache';
import type { Site } from '../../storage/drivers';
import { emptyDirectory } from '../../storage/filesystem';
import { fsyncBelow } from '../../storage/fsync';
import { ioFailure, placeOf } from '../../storage/io';
import type { Volume } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { exportsFor, followHandle } from './access';
import { type Export, hasSwitch, NOBODY, optionValue } from './exports';
import { completeReclaim, introduce, loseLocks } from './locks';
import { sendChanges, servedFiles, waysTo } from './mirror';
import { endGrace } from './nfsd';
import { type Answer, callAt, callProgram, type Silence } from './rpc';
import { ETAB, siteOf } from './state';

declare module '../../kernel/events' {
  interface EventMap {
    /** A client of version 4 has been silent for as long as its lease lasts. */
    'nfs.lease': { machine: string; device: string };
  }
}

/** A mounted share. Drafts. */
interface Share extends Site {
  readonly volume: Volume;
  readonly nfs: NonNullable<Volume['nfs']>;
}

/** One whose server answers and knows its handle. */
interface Served extends Share {
  readonly server: Machine;
  readonly exports: readonly Export[];
  readonly path: string;
  readonly entry?: Export;
}

function sharesOf(world: World): Share[] {
  return Object.values(plain(world.machines)).flatMap(({ name, volumes = {} }) =>
    Object.keys(volumes)
      .filter((device) => entryOf(volumes, device)?.nfs)
      .map((device) => {
        const machine = entryOf(world.machines, name) as Machine;
        const volume = entryOf(machine.volumes, device) as Required<Volume>;
        return { world, machine, device, volume, nfs: volume.nfs };
      }),
  );
}

const leaseKey = ({ machine, device }: Site) => `nfs.lease:${machine.name}:${device}`;

function hang({ world, machine, volume, nfs }: Share): [] {
  const isLate = (nfs.call?.waited ?? 0) >= nfs.patience;
  if (isLate && nfs.isSoft) volume.failure = 'EIO';
  else nfs.holds = 'lookup';
  if (isLate && !nfs.isMissed) {
    kernelLog(
      world,
      machine.name,
      `nfs: server ${nfs.host} not responding, ${nfs.isSoft ? 'timed out' : 'still trying'}`,
      5,
    );
    nfs.isMissed = true;
  }
  return [];
}

/** The lease runs out at the server, and so only while that one lives. */
function awaitLease(share: Share): void {
  const { world, machine, device, nfs } = share;
  const server = entryOf(world.machines, nfs.served?.machine ?? '');
  const key = leaseKey(share);
  if (nfs.version !== '3' && server?.nfsd && !isPending(world, key))
    schedule(world, server.nfsd.leaseMs, 'nfs.lease', { machine: machine.name, device }, { key, machine: server.name });
}

/** Calls whoever has a share's address now. A client's shares of one server use one connection. */
function callerIn(world: World, snapshot: World): (share: Share) => Answer | Silence {
  const answers = new Map<string, Answer | Silence>();
  return ({ machine, nfs: { address, port } }) => {
    const key = `${machine.name} ${address} ${port}`;
    const answer = answers.get(key) ?? callAt(snapshot, machine.name, address, 'nfs', port);
    answers.set(key, answer);
    return typeof answer === 'string'
      ? answer
      : { ...answer, server: entryOf(world.machines, answer.server.name) as Machine };
  };
}

/** Says whether a share's lock manager answers. A client's shares of one server get the same answer. */
function lockdCheckerIn(snapshot: World): (share: Share) => boolean {
  const answers = new Map<string, Answer | Silence>();
  return ({ machine, nfs: { address } }) => {
    const key = `${machine.name} ${address}`;
    const answer = answers.get(key) ?? callProgram(snapshot, machine.name, address, 'nlockmgr');
    answers.set(key, answer);
    return typeof answer !== 'string';
  };
}

function contact(share: Share, answer: Answer | Silence): Served[] {
  const { world, machine, volume, nfs } = share;
  delete volume.failure;
  delete nfs.holds;
  if (typeof answer === 'string' || !answer.server.nfsd?.versions.includes(nfs.version)) {
    awaitLease(share);
    return hang(share);
  }
  cancelEvent(world, leaseKey(share));
  introduce(share, nfs, answer);
  const { server, source } = answer;
  const readOnly = plain(server);
  const exports = exportsFor(world, readOnly, source);
  const found = followHandle(readOnly, exports, nfs.handle);
  const { id, scope } = answer.server.nfsd;
  nfs.served = { machine: server.name, id, scope, path: found?.path ?? nfs.served?.path ?? '/' };
  if (!found) {
    volume.failure = 'ESTALE';
    if (!volume.dirty) volume.root = emptyDirectory(0o755, volume.root.mtime);
    return [];
  }
  const { nfsd } = answer.server;
  if (found.entry && !nfsd.cachedExports?.includes(found.entry.path))
    nfsd.cachedExports = [...(nfsd.cachedExports ?? []), found.entry.path];
  const { device } = siteOf(world, server, found.path);
  const below = entryOf(server.volumes, device);
  if (below?.waiting || (below?.disk && ioFailure(placeOf(world, server, device), 'write') === 'blocked'))
    return hang(share);
  if (nfs.isMissed && !nfs.isSoft) kernelLog(world, machine.name, `nfs: server ${nfs.host} OK`, 5);
  delete nfs.isMissed;
  if (below?.failure) volume.failure = below.failure;
  else if (!found.entry || hasSwitch(found.entry, 'ro') || (below && !isWritable(server, device)))
    volume.failure = 'EROFS';
  return [{ ...share, ...found, server, exports }];
}

/** A client keeps its changes until a server says that they are on its disk. One that exports `async` says so before they are. */
function send({ world, server, path, entry, volume, nfs }: Served): void {
  if (!nfs.base || volume.failure === 'EIO') return;
  if (entry && !volume.failure) {
    const written = sendChanges(server, path, plain(nfs.base), plain(volume));
    if (hasSwitch(entry, 'sync') && fsyncBelow(world, server, path, written)) return;
  }
  delete nfs.base;
  delete volume.dirty;
}

function receive(share: Served, hasLockd: (share: Share) => boolean): void {
  const { server, exports, path, entry, volume, nfs } = share;
  const { awaited = [], awaitsLocks } = server.nfsd ?? {};
  const isOld = nfs.version === '3';
  const hasNoLockd = isOld && !hasLockd(share);
  if (awaited.length > 0 && !isOld) nfs.holds = 'open';
  else if (!nfs.hasLocalLocks && (awaited.length > 0 || awaitsLocks || hasNoLockd)) nfs.holds = 'lock';

  const anonymous = (name: string) => Number(optionValue(entry?.options ?? [], name) ?? NOBODY);
  const all = !!entry && hasSwitch(entry, 'all_squash');
  if (all || (entry && hasSwitch(entry, 'root_squash')))
    nfs.squash = { uid: anonymous('anonuid'), gid: anonymous('anongid'), all };
  else delete nfs.squash;

  const files = !volume.dirty && servedFiles(server, path);
  if (!files) return;
  Object.assign(volume, entry ? files.tree : { root: waysTo(exports, path, files.tree.root.mtime) });
  if (files.space) nfs.space = files.space;
}

/** Brings all clients and their servers to one view. The files that clients receive aren't copies: nothing may follow in the transaction. */
function exchange(world: World, before: World): void {
  const shares = sharesOf(world);
  for (const { machine, device, volume, nfs } of shares) {
    if (!volume.dirty || nfs.base) continue;
    const { root = emptyDirectory(volume.root.mode, 0), links = {} } =
      entryOf(before.machines[machine.name]?.volumes, device) ?? {};
    nfs.base = { root, links };
  }

  // Nothing below changes the network, so one snapshot answers all calls.
  const snapshot = plain(world);
  const call = callerIn(world, snapshot);
  const hasLockd = lockdCheckerIn(snapshot);
  const served = shares.flatMap((share) => contact(share, call(share)));
  for (const share of served) {
    completeReclaim(share, share.nfs, share.server);
    send(share);
  }
  for (const share of served) receive(share, hasLockd);
}

function hasServerChanged(then: Machine | undefined, now: Machine | undefined, path: string): boolean {
  if (then === now) return false;
  if (
    !then ||
    !now ||
    then.nfsd !== now.nfsd ||
    then.mounts !== now.mounts ||
    then.volumes !== now.volumes ||
    then.links !== now.links
  )
    return true;
  return then.root !== now.root && [ETAB, path].some((each) => peekInode(then, each) !== peekInode(now, each));
}

const hasSameFiles = (then: Machine, now: Machine): boolean =>
  then.root === now.root && then.fileLocks === now.fileLocks && !hasServerChanged(then, now, '/');

/** A share's volume mirrors a directory of its server: whatever changes either, or the way between them, is passed on at once. */
export const mirroring: Reaction = {
  concerns(before, after) {
    if (changedMachines(before, after).every(({ old, now }) => old && hasSameFiles(old, now))) return false;

    for (const name in after.machines) {
      const { volumes, fileLocks } = entryOf(after.machines, name) as Machine;
      for (const device in volumes) {
        const nfs = entryOf(volumes, device)?.nfs;
        if (!nfs) continue;
        const then = entryOf(before.machines, name);
        const { machine = '', path = '/' } = nfs.served ?? {};
        if (entryOf(then?.volumes, device) !== entryOf(volumes, device) || then?.fileLocks !== fileLocks) return true;
        if (hasServerChanged(entryOf(before.machines, machine), entryOf(after.machines, machine), path)) return true;
      }
    }
    return false;
  },
  react: exchange,
};

export const handlers: EventHandlers = {
  'connectivity.changed'(world) {
    for (const { nfs } of sharesOf(world)) nfs.call = { waited: 0 };
  },
  'nfs.grace': (world, { machine }) => endGrace(world, entryOf(world.machines, machine) as Machine),
  'nfs.lease'(world, { machine, device }) {
    const share = sharesOf(world).find((each) => each.machine.name === machine && each.device === device);
    const served = share?.nfs.served;
    if (served && world.machines[served.machine]?.nfsd?.id === served.id) loseLocks(share, share.nfs);
  },
};
