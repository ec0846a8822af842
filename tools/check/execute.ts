import { spawn } from 'node:child_process';
import type { Command, Execution } from './check';

/** Node can't tell a child's processor time, but a shell's `times` can. It writes to a pipe of its own. */
const TIMED = '"$@" 3>&-; status=$?; times >&3; exit $status';

export function execute(command: Command, env: Record<string, string>): Promise<Execution> {
  return new Promise((resolve) => {
    const child = spawn('sh', ['-c', TIMED, 'sh', ...command], {
      stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
      env: { ...process.env, ...env },
    });
    let [stdout, output, times] = ['', '', ''];
    child.stdout?.setEncoding('utf8').on('data', (text) => {
      stdout += text;
      output += text;
    });
    child.stderr?.setEncoding('utf8').on('data', (text) => {
      output += text;
    });
    child.stdio[3]?.on('data', (bytes) => {
      times += bytes;
    });
    child.on('error', ({ message }) => resolve({ succeeded: false, stdout, output: message, processorSeconds: 0 }));
    child.on('close', (status) => resolve({ succeeded: status === 0, stdout, output, processorSeconds: sum(times) }));
  });
}

/** Adds up durations such as `1m2.50s`. */
const sum = (times: string) =>
  [...times.replaceAll(',', '.').matchAll(/(\d+)m([\d.]+)s/g)].reduce(
    (total, [, minutes, seconds]) => total + 60 * Number(minutes) + Number(seconds),
    0,
  );
