import { type ChildProcess, fork } from 'node:child_process';
import { constants, getPriority, setPriority } from 'node:os';
import { expose } from 'comlink';
import type { ClassStore } from '../../../classroom/server/store';
import { labCatalogue } from '../../labs';
import { type ClassSource, classSource } from './class-source';
import { endpointOf, GRADING_PROCESS } from './endpoint';

const RESTART_MS = 2_000;

export interface Supervisor extends ClassSource {
  /** The digests of the results whose replay began and never ended. */
  suspects(): Promise<string[]>;
  /** Returns how often this result's replay has begun without ending. */
  begin(digest: string): Promise<number>;
  end(digest: string): Promise<void>;
}

/**
 * Keeps a grading process running, and returns the function that stops it. A thread would not do: one that runs out of memory
 * can take its whole process with it.
 */
export function startGrading(store: ClassStore, endsFolder: string, onRestart: () => void): () => void {
  const unfinished = new Map<string, number>();
  const supervisor: Supervisor = {
    ...classSource(store, labCatalogue()),
    suspects: async () => [...unfinished.keys()],
    async begin(digest) {
      const count = unfinished.get(digest) ?? 0;
      unfinished.set(digest, count + 1);
      return count;
    },
    end: async (digest) => void unfinished.delete(digest),
  };

  let child: ChildProcess;
  let timer: NodeJS.Timeout | undefined;
  const restartSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      onRestart();
      start();
    }, RESTART_MS);
  };
  const start = () => {
    // It runs this same command, whether that is the sources' bundle or the installed one.
    child = fork(process.argv[1] ?? '', ['grade', endsFolder], {
      env: { ...process.env, [GRADING_PROCESS]: '1' },
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    lowerPriority(child);
    child.on('exit', restartSoon).on('error', restartSoon);
    expose(supervisor, endpointOf(child));
  };

  start();
  return () => {
    clearTimeout(timer);
    child.off('exit', restartSoon).removeAllListeners('message').kill();
  };
}

/** Grading keeps every core busy, and students' input must not wait for it. */
function lowerPriority({ pid }: ChildProcess): void {
  if (pid === undefined) return;

  const { PRIORITY_BELOW_NORMAL, PRIORITY_LOW } = constants.priority;
  try {
    setPriority(pid, Math.min(getPriority() + PRIORITY_BELOW_NORMAL, PRIORITY_LOW));
  } catch (error) {
    // The process may have ended already, or a sandbox may forbid this.
    if (!(error instanceof Error && 'syscall' in error)) throw error;
  }
}
