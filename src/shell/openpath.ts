import { randomWord } from '../kernel/random';
import { entryOf } from '../kernel/records';
import { textOf } from '../machine/bytes';
import { actorAt, FileError, normalizePath, pathFrom, permitted, realPath, stat } from '../machine/files';
import { isProtectedFromCreating } from '../machine/protected-files';
import { SOFTDOG_MAJOR } from '../machine/softdog';
import { noticeNotSimulated } from '../machine/support-notice';
import type { Inode } from '../world/file';
import type { OpenPath } from '../world/unit';
import { BoundInput, BoundOutput, type BoundProcess, boundProcess } from './bound';
import { mayBeLazy } from './lazy-paths';
import { EndlessFile, NullFile, type OpenFile } from './openfile';
import type { Input, Output, Process } from './process';
import { terminalFile } from './terminaltty';
import { createForWriting, TreeFile } from './treefile';
import { COST } from './work-budget';

export interface OpenMode {
  readonly read: boolean;
  readonly write: boolean;
  readonly append?: boolean;
  readonly truncate?: boolean;
  /** Fail with EEXIST where a regular file exists (noclobber). */
  readonly exclusive?: boolean;
  /** Open an existing file without asking to create it, as cp does. */
  readonly reuses?: boolean;
}

const WATCHDOG = { major: 10, minor: 130 };

/** `/dev/full`: every write fails for want of space. */
class FullFile extends EndlessFile {
  override async write(): Promise<void> {
    throw new FileError('ENOSPC', '/dev/full');
  }
}

/** A directory opened for reading: nothing can be read from it. */
class DirectoryFile extends NullFile {
  constructor(
    readonly machineName: string,
    path: string,
  ) {
    super(path);
  }

  override placeOn(machineName: string): OpenPath | undefined {
    return machineName === this.machineName ? { path: this.name, access: 'r' } : undefined;
  }
}

/** Opens a path of the caller's machine, devices and FIFOs included. Throws FileError. Not retained yet. */
export async function openPath(caller: BoundProcess, path: string, mode: OpenMode): Promise<OpenFile> {
  const full = pathFrom(caller.cwd, path);
  const normal = normalizePath(full);
  const special = openSpecial(caller, normal);
  if (special) return special;
  if (mode.write) caller.running.refuseIfReadOnly();
  if (caller.machine.volumes) await (await import('./devicefile')).whileCutOff(caller, full, mode.write);
  if (mayBeLazy(normal)) await (await import('./lazy-files')).refreshLazyFiles(caller, [normal], mode.write);
  const { machine, credentials: as } = caller;
  const inode = existing(caller, full);
  if (!inode && !mode.write) throw new FileError('ENOENT', path);
  if (inode && inode.kind !== 'file') return openOther(caller, full, inode, mode);
  if (inode && mode.exclusive) throw new FileError('EEXIST', path);
  if (inode && mode.read && !permitted(inode, actorAt(machine, full, as), 4)) throw new FileError('EACCES', path);
  if (mode.write) {
    if (inode && !mode.reuses && isProtectedFromCreating(machine, full, as)) throw new FileError('EACCES', path);
    createForWriting(caller.running.table.runtime, caller.machineName, full, {
      as,
      mode: 0o666 & ~caller.running.umask,
      truncate: mode.truncate ?? false,
      by: caller,
    });
  }
  const real = realPath(mode.write ? caller.machine : machine, full);
  return new TreeFile(caller.running.table.runtime, caller.machineName, real, {
    ...mode,
    append: mode.append ?? false,
  });
}

function existing(caller: BoundProcess, path: string): Inode | undefined {
  try {
    return stat(caller.machine, path, { as: caller.credentials });
  } catch (error) {
    if (error instanceof FileError && error.code === 'ENOENT') return undefined;
    throw error;
  }
}

async function openOther(caller: BoundProcess, path: string, inode: Inode, mode: OpenMode): Promise<OpenFile> {
  if (inode.kind === 'directory') {
    if (mode.write) throw new FileError('EISDIR', path);
    if (!permitted(inode, caller.credentials, 4)) throw new FileError('EACCES', path);
    return new DirectoryFile(caller.machineName, realPath(caller.machine, path));
  }
  if (!permitted(inode, caller.credentials, (mode.read ? 4 : 0) | (mode.write ? 2 : 0))) {
    throw new FileError('EACCES', path);
  }
  if (inode.kind === 'socket') throw new FileError('ENXIO', path);
  if (inode.kind === 'block') return new (await import('./devicefile')).DeviceFile(caller, path, mode);
  if (inode.kind === 'character' && inode.major === WATCHDOG.major && inode.minor === WATCHDOG.minor)
    return new (await import('./watchdogfile')).WatchdogFile(caller, path);
  if (inode.kind === 'character' && inode.major === SOFTDOG_MAJOR)
    caller.transact((world, { name }) => noticeNotSimulated(world, name, 'feeding softdog by hand'));
  if (inode.kind !== 'fifo') return new NullFile(path);
  const pipe = caller.running.table.fifo(caller.machineName, realPath(caller.machine, path));
  const end = mode.write ? pipe.writer : pipe.reader;
  if (mode.read && mode.write) return end;
  // The opener counts as present while it waits, else two openers would wait for each other for ever.
  end.retain();
  try {
    await pipe.rendezvous(caller, mode.write ? 'write' : 'read');
    end.retain();
  } finally {
    end.release();
  }
  queueRelease(caller, end);
  return end;
}

/** Keeps a FIFO's end open until the caller has retained it itself: at its next turn. */
function queueRelease(caller: BoundProcess, end: OpenFile): void {
  caller.running.table.runtime.spawn('fifo', async () => end.release());
}

/** Paths that mean something whether or not the machine's /dev is populated. */
function openSpecial(caller: BoundProcess, path: string): OpenFile | undefined {
  const stream = /^\/dev\/(?:stdin|stdout|stderr|fd\/(\d+))$|^\/proc\/self\/fd\/(\d+)$/.exec(path);
  if (stream) {
    const names: Record<string, number> = { '/dev/stdin': 0, '/dev/stdout': 1, '/dev/stderr': 2 };
    const fd = entryOf(names, path) ?? Number(stream[1] ?? stream[2]);
    const file = caller.fd(fd);
    if (file) return file;
    return undefined;
  }
  const now = () => caller.world.now;
  switch (path) {
    case '/dev/null':
      return new NullFile();
    case '/dev/full':
      return new FullFile(path, zeros, now);
    case '/dev/zero':
      return new EndlessFile(path, zeros, now);
    case '/dev/random':
    case '/dev/urandom':
      return new EndlessFile(path, (length) => randomText(caller, length), now);
    case '/dev/tty':
      return terminalFile(caller.running.tty);
    default:
      if (caller.running.tty?.path === path) return terminalFile(caller.running.tty);
      return undefined;
  }
}

const zeros = (length: number) => '\0'.repeat(length);

function randomText(caller: BoundProcess, length: number): string {
  caller.spend(COST.byte * length);
  return caller.running.table.runtime.transact((world) => {
    const bytes = new Uint8Array(length);
    for (let at = 0; at < length; at += 4) {
      const word = randomWord(world);
      for (let i = 0; i < 4 && at + i < length; i++) bytes[at + i] = word >>> (8 * i);
    }
    return textOf(bytes);
  });
}

/** Opens a file for a program as `open(2)` does: also devices, FIFOs, `/dev/stdin`, the terminal. Throws FileError. */
export async function openInput(process: Process, path: string): Promise<Input & { close(): void }> {
  const caller = boundProcess(process);
  const file = (await openPath(caller, path, { read: true, write: false })).retain();
  return closable(caller, file, new BoundInput(caller, file));
}

/** Opens a file for writing. Throws FileError. */
export async function openOutput(
  process: Process,
  path: string,
  mode: Pick<OpenMode, 'append' | 'reuses'> = {},
): Promise<Output & { close(): void }> {
  const caller = boundProcess(process);
  const append = mode.append ?? false;
  const file = (
    await openPath(caller, path, { ...mode, read: false, write: true, append, truncate: !append })
  ).retain();
  return closable(caller, file, new BoundOutput(caller, file));
}

/** Releases the file at `close`, or at the end of the process. */
function closable<T extends object>(caller: BoundProcess, file: OpenFile, bound: T): T & { close(): void } {
  let open = true;
  const drop = caller.running.hold(file);
  const close = () => {
    if (!open) return;
    open = false;
    drop();
    file.release();
  };
  caller.running.atEnd.push(close);
  return Object.assign(bound, { close });
}
