import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { uptime } from 'node:os';
import { ClassFileError } from './class-file-error';

/**
 * Claims a class file for this process, and returns the function that releases it. SQLite in WebAssembly locks by making the
 * folder FILE.lock, which outlives a crash. FILE.pid tells whether its owner still runs. Throws ClassFileError.
 */
export function lockFile(path: string): () => void {
  const pidFile = `${path}.pid`;
  if (existsSync(pidFile)) {
    const owner = Number(readFileSync(pidFile, 'utf8'));
    // After a reboot, the number may belong to any program.
    const isSinceBoot = statSync(pidFile).mtimeMs > Date.now() - uptime() * 1000;
    if (isSinceBoot && isOtherProcess(owner))
      throw new ClassFileError(
        `${path} is in use by process ${owner}. Stop it, or delete ${pidFile} if it is not Quorate`,
      );
    rmSync(pidFile);
  }
  writeFileSync(pidFile, String(process.pid), { flag: 'wx' });
  return () => rmSync(pidFile, { force: true });
}

function isOtherProcess(pid: number): boolean {
  try {
    // In a container, a restarted server has the number of its predecessor.
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
