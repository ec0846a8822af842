import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { kill, monotonicNow, SYSTEM_PATH, secondsSince } from '../processes';

export interface CommandOptions {
  readonly user?: string;
  readonly stdin?: string;
  /** Seconds after which the command is killed. */
  readonly limit?: number;
}

/** The names of the fields are those of a recording. */
export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly rc: number;
  readonly secs: number;
  readonly note?: string;
}

export const TIMED_OUT = 124;
export const ENVIRONMENT = {
  PATH: SYSTEM_PATH,
  LANG: 'C.UTF-8',
  COLUMNS: '80',
  TERM: 'dumb',
  PAGER: 'cat',
  SYSTEMD_PAGER: 'cat',
};

/**
 * Node connects a child by sockets, on which /dev/stdout cannot be opened, so the command gets pipes instead.
 * All other descriptors are closed, because a daemon that inherited them would keep the step from ending.
 */
const WITH_PIPES = [
  'exec < <(cat) 2> >(cat >&2) > >(cat)',
  'for path in /proc/self/fd/*; do fd=${path##*/}; ((fd > 2)) && exec {fd}>&-; done',
  'exec "$@"',
].join('\n');

/** The words that run a shell command in a user's account and home. */
export function shellOf(user: string, command: string): string[] {
  const become = user === 'root' ? [] : ['setpriv', `--reuid=${user}`, `--regid=${user}`, '--init-groups'];
  return [...become, 'bash', '-c', `export HOME=~${user}; cd; ${command}`];
}

/** Runs a shell command, without a terminal, in the namespaces of a container's init. */
export async function runInContainer(
  init: number,
  command: string,
  { user = 'root', stdin = '', limit = 120 }: CommandOptions,
): Promise<CommandResult> {
  const start = monotonicNow();
  const enter = ['nsenter', `--target=${init}`, '--mount', '--uts', '--ipc', '--net', '--pid', '--cgroup'];
  const child = spawn('bash', ['--norc', '-c', WITH_PIPES, 'bash', ...enter, ...shellOf(user, command)], {
    detached: true,
    env: { ...ENVIRONMENT, USER: user, LOGNAME: user },
  });

  const output = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const)
    child[stream].setEncoding('utf8').on('data', (text) => {
      output[stream] += text;
    });
  // A command may end without reading its input.
  child.stdin.on('error', () => {}).end(stdin);

  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    if (child.pid) kill(-child.pid);
  }, limit * 1000);
  const [status, signal] = await once(child, 'close');
  clearTimeout(timer);

  const rc = isLate ? TIMED_OUT : (status ?? -constants.signals[signal as NodeJS.Signals]);
  return { ...output, rc, secs: secondsSince(start) };
}
