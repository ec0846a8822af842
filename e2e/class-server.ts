import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { classClient } from '../src/classroom/live/client';

export const COMMAND = fileURLToPath(new URL('../bin/quorate.mjs', import.meta.url));

/** For the holder of a link that the server has printed. */
export const clientOf = (link: string) => classClient(link, link.replace(/.*=/, ''));

/** Runs `quorate serve --class` on loopback, and reads the links that it prints. */
export async function startClassServer(file: string, port = '0', command = COMMAND) {
  const child = spawn(process.execPath, [command, 'serve', '--class', file, '--port', port], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  const [printed] = await Promise.race([once(child.stdout, 'data'), exited]);
  const [students, instructor] = String(printed).match(/http:\S+/g) ?? [];
  if (!students || !instructor) throw new Error(`the class server did not start: ${printed}`);
  return {
    students,
    instructor,
    pid: child.pid,
    port: new URL(students).port,
    /** Gives it no chance to tidy up. */
    async kill() {
      child.kill('SIGKILL');
      await exited;
    },
  };
}
