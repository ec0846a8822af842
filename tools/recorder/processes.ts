import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';

export const SYSTEM_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

export const sleep = (seconds: number): Promise<void> => setTimeout(Math.max(0, seconds) * 1000);

/** Seconds on CLOCK_MONOTONIC, which the nodes' journals use too. */
export const monotonicNow = (): number => Number(process.hrtime.bigint() / 1_000_000n) / 1000;

export const secondsSince = (start: number): number => Number((monotonicNow() - start).toFixed(3));

/** Repeats a test until it holds. Returns false if the time ran out first. */
export async function waitUntil(test: () => boolean | Promise<boolean>, seconds: number, interval = 0.3) {
  const start = monotonicNow();
  while (!(await test())) {
    if (secondsSince(start) > seconds) return false;
    await sleep(interval);
  }
  return true;
}

/** Runs a quick command outside the nodes, and throws if it fails. */
export function system(program: string, args: readonly string[], inputLines: readonly string[] = []): void {
  execFileSync(program, args, { input: inputLines.map((line) => `${line}\n`).join(''), stdio: 'pipe' });
}

/** A file below /proc/PID. It is empty once the process is gone. */
function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch (error) {
    if (hasCode(error, 'ENOENT') || hasCode(error, 'ESRCH')) return '';
    throw error;
  }
}

export const isAlive = (pid: number): boolean => /^State:\s+[^ZX\s]/m.test(readProc(pid, 'status'));

/** The child of a process that is the init of a PID namespace. */
export function initBelow(pid: number | undefined): number | undefined {
  if (pid === undefined) return undefined;
  const children = readProc(pid, `task/${pid}/children`).match(/\d+/g) ?? [];
  return children.map(Number).find((child) => /^NSpid:.*\s1$/m.test(readProc(child, 'status')));
}

/** Kills a process, or the process group of a negative id, unless it has already ended. */
export function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (error) {
    if (!hasCode(error, 'ESRCH')) throw error;
  }
}

const hasCode = (error: unknown, code: string) => (error as NodeJS.ErrnoException).code === code;
