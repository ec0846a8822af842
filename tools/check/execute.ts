import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import type { Command, Execution } from './check';

/** Node can't tell a child's processor time, but a shell's `times` can. It writes to a pipe of its own. */
const TIMED = '"$@" 3>&-; status=$?; times >&3; exit $status';
const SHELL = '/bin/sh';

/** TypeScript's compiler is written in Go. By default it looks for garbage often, although it makes little. */
const DEFAULT_ENV = { GOGC: '400' };

export const MEASURES_PROCESSOR_TIME = process.platform !== 'win32' && existsSync(SHELL);

export function execute(command: Command, env: Record<string, string>): Promise<Execution> {
  return new Promise((resolve) => {
    const [program, ...args]: Command = MEASURES_PROCESSOR_TIME ? [SHELL, '-c', TIMED, 'sh', ...command] : command;
    const child = spawn(program, args, {
      stdio: ['ignore', 'pipe', 'pipe', MEASURES_PROCESSOR_TIME ? 'pipe' : 'ignore'],
      env: { ...DEFAULT_ENV, ...process.env, ...env },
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
