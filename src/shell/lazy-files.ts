import { randomUuid } from '../kernel/random';
import { normalizePath, peekInode, writeFile } from '../machine/files';
import { loadAverages } from '../machine/load-average';
import { LOW_SPACE_BYTES } from '../storage/space';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { INCOMPLETE } from './lazy-paths';
import type { Process } from './process';
import { flushSyslog, isSyslogPath } from './syslog';

const GENERATED = new Map<string, (world: World, machine: Machine) => string>([
  [
    '/proc/uptime',
    ({ now }, { bootedAt, cpus }) => [1, cpus].map((times) => (((now - bootedAt) * times) / 1000).toFixed(2)).join(' '),
  ],
  [
    '/proc/loadavg',
    (world, machine) =>
      `${loadAverages(world, machine).join(' ')} 1/${Object.keys(machine.processes).length} ${machine.nextPid - 1}`,
  ],
  ['/proc/sys/kernel/random/uuid', randomUuid],
]);

/**
 * Writes rsyslog's logs if a path names one, or their directory. Until then they may not even exist. On a crowded disk
 * they are always written, since any command may take or free the room for them.
 */
export function refreshLogs(process: Process, paths: readonly string[]): void {
  const { machine, cwd } = process;
  if (machine.crowded || paths.some((path) => isSyslogPath(machine, normalizePath(path, cwd))))
    process.transact(flushSyslog);
}

/** Writes rsyslog's logs before so many bytes may fill the system disk. */
export function flushLogsBefore(process: Process, bytes: number): void {
  if (bytes >= LOW_SPACE_BYTES) process.transact(flushSyslog);
}

/**
 * Brings up to date those of these files that change all the time: rsyslog's logs and some of /proc. Writing them at
 * every change would slow down each simulated cluster, so it is done when a program is about to use them.
 */
export async function refreshLazyFiles(process: Process, words: readonly string[], writes = false): Promise<void> {
  const paths = words.map((word) => normalizePath(word, process.cwd));
  refreshLogs(process, [process.cwd, ...paths]);
  for (const path of paths) {
    if (!GENERATED.has(path) && INCOMPLETE.test(path)) {
      const { explainMissing, explainWrite, refreshViews } = await import('./kernel-views');
      refreshViews(process, path);
      await explainMissing(process, path);
      if (writes) await explainWrite(process, path);
    }
    const generate = GENERATED.get(path);
    if (generate && peekInode(process.machine, path)?.kind === 'file')
      process.transact((world, machine) => {
        writeFile(machine, path, `${generate(world, machine)}\n`, { time: world.epoch + world.now });
      });
  }
}
