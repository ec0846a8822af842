import { randomUUID } from 'node:crypto';
import { readFileSync, readlinkSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { hostname, uptime } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { ClassFileError } from './class-file-error';

const HEARTBEAT_MS = 1_000;
const MISSED_HEARTBEATS_MAX = 10;

export interface FileLock {
  /** False once another process has taken the file, because this one was suspended for too long. */
  isHeld(): boolean;
  release(): void;
}

/**
 * Claims a class file for this process. Node has no lock that the system would release after a crash, so FILE.pid names the owner.
 * That number means nothing in another container or computer. FILE.owner therefore tells where the owner runs, and is touched as
 * its heartbeat. Rejects with ClassFileError.
 */
export async function lockFile(path: string, heartbeatMs = HEARTBEAT_MS): Promise<FileLock> {
  const pidFile = `${path}.pid`;
  const ownerFile = `${path}.owner`;
  const remove = () => {
    for (const file of [pidFile, ownerFile]) rmSync(file, { force: true });
  };

  const place = placeOfProcess();
  // Releases up to 1.2.0 wrote only FILE.pid.
  const [ownerPlace = place] = textOf(ownerFile)?.split('\n') ?? [];
  if (ownerPlace === place) refuseRunningProcess(path, pidFile);
  else if (await hasHeartbeat(ownerFile, heartbeatMs))
    throw new ClassFileError(
      `${path} is in use in another container or computer (${ownerPlace.split(' ')[0]}). Stop Quorate there`,
    );

  const claim = `${place}\n${randomUUID()}\n`;
  remove();
  writeFileSync(ownerFile, claim, { flag: 'wx' });
  writeFileSync(pidFile, String(process.pid));

  let isLost = false;
  const isHeld = () => {
    isLost ||= unlessMissing(() => readFileSync(ownerFile, 'utf8')) !== claim;
    return !isLost;
  };
  // Unlike writing, touching works on a full disk.
  const touch = () => isHeld() && utimesSync(ownerFile, new Date(), new Date());
  const heartbeat = setInterval(() => unlessFailing(touch), heartbeatMs).unref();

  return {
    isHeld,
    release() {
      clearInterval(heartbeat);
      if (isHeld()) remove();
    },
  };
}

/** The same for processes that can see each other's numbers. */
function placeOfProcess(): string {
  const boot = textOf('/proc/sys/kernel/random/boot_id')?.trim();
  const namespace = unlessFailing(() => readlinkSync('/proc/self/ns/pid'));
  return [hostname(), boot, namespace].join(' ');
}

function refuseRunningProcess(path: string, pidFile: string): void {
  const owner = Number(textOf(pidFile));
  // After a reboot, the number may belong to any program.
  if (isOtherProcess(owner) && statSync(pidFile).mtimeMs > Date.now() - uptime() * 1000)
    throw new ClassFileError(
      `${path} is in use by process ${owner}. Stop it, or delete ${pidFile} if it is not Quorate`,
    );
}

function isOtherProcess(pid: number): boolean {
  try {
    // In a container, a restarted server has the number of its predecessor.
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Watches for a change, since the owner's clock may differ from ours. */
async function hasHeartbeat(ownerFile: string, heartbeatMs: number): Promise<boolean> {
  // Opening the file makes a network file system fetch its time again.
  const stamp = () => unlessMissing(() => `${readFileSync(ownerFile)} ${statSync(ownerFile).mtimeMs}`);
  const first = stamp();

  for (let missed = 0; missed < MISSED_HEARTBEATS_MAX; missed++) {
    await sleep(heartbeatMs);
    const latest = stamp();
    if (latest !== first) return latest !== undefined;
  }
  return false;
}

const textOf = (path: string) => unlessFailing(() => readFileSync(path, 'utf8'));

const unlessMissing = <Result>(access: () => Result) => unlessFailing(access, 'ENOENT');

/** Undefined after a system error, or only after the one with this code. */
function unlessFailing<Result>(access: () => Result, code?: string): Result | undefined {
  try {
    return access();
  } catch (error) {
    const failure = error as NodeJS.ErrnoException;
    if (failure.syscall && failure.code === (code ?? failure.code)) return undefined;
    throw error;
  }
}
