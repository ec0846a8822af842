import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { initBelow, isAlive, SYSTEM_PATH, waitUntil } from './processes';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export class Interrupted extends Error {
  readonly status: number;

  constructor(signal: NodeJS.Signals) {
    super('Interrupted. The unfinished work was discarded.');
    this.status = 128 + constants.signals[signal];
  }
}

interface Sandbox {
  readonly hasUplink: boolean;
  /** The message for a command that fails. */
  readonly failure: string;
  readonly onSuccess: () => void;
  /** Runs last, whatever happened. A second Ctrl-C cannot interrupt it. */
  readonly cleanUp: () => void;
}

/**
 * Runs a command in PID, mount and network namespaces of its own. The kernel removes their processes, mounts and interfaces
 * when the command ends or this process dies, so only files are left to clean up.
 */
export async function runInSandbox(command: readonly string[], sandbox: Sandbox): Promise<void> {
  const unshare = ['unshare', '--pid', '--mount-proc', '--kill-child', ...(sandbox.hasUplink ? [] : ['--net'])];
  // The shell stays as init, because Node would not reap the orphans of a node that lost power.
  const shell = ['bash', '-c', '"$@"; exit', 'init'];
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', ...unshare, ...shell, ...command], {
    detached: true,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, PATH: SYSTEM_PATH },
  });

  let received: NodeJS.Signals | undefined;
  let init: number | undefined;
  const interrupt = (signal: NodeJS.Signals) => {
    received = signal;
    init ??= initBelow(child.pid);
    child.kill('SIGKILL');
  };
  for (const signal of SIGNALS) process.on(signal, interrupt);

  try {
    const [status] = await once(child, 'exit');
    // Init is the last process of its namespace to end.
    await waitUntil(() => init === undefined || !isAlive(init), 60);
    if (received) throw new Interrupted(received);
    if (status !== 0) throw new Error(sandbox.failure);
    sandbox.onSuccess();
  } finally {
    sandbox.cleanUp();
    for (const signal of SIGNALS) process.off(signal, interrupt);
  }
}
