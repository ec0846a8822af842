import { type ChildProcess, fork } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { ROOT } from './graph.ts';
import type { Job } from './world-names.ts';

export interface Made {
  /** The JSON of each file, by its name. Checkpoints are compressed, and in Base64. */
  readonly files: Record<string, string>;
  /** Of a lab: the families of programs that it uses. */
  readonly families?: readonly string[];
}

interface Request {
  readonly job: Job;
  readonly resolve: (made: Made) => void;
  readonly reject: (error: Error) => void;
}

/** Each process compiles the whole simulator, so a further one must have much to do. One core is left to the bundler. */
const PROCESSES = Math.min(4, Math.max(1, availableParallelism() - 1));

/** Runs make-worlds.ts in other processes, which end when nothing is left to do. */
export class WorldPool {
  readonly #waiting: Request[] = [];
  #processes = 0;

  make(job: Job): Promise<Made> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ job, resolve, reject });
      if (this.#processes < PROCESSES) this.#addProcess();
    });
  }

  /** Lets a job go next, if it is still waiting. */
  hurry(job: Job): void {
    const at = this.#waiting.findIndex((request) => request.job === job);
    if (at > 0) this.#waiting.unshift(...this.#waiting.splice(at, 1));
  }

  #addProcess(): void {
    this.#processes++;
    const child: ChildProcess = fork(join(ROOT, 'tools/run.mjs'), ['tools/build/make-worlds.ts'], {
      cwd: ROOT,
      execArgv: [],
      stdio: ['ignore', 2, 2, 'ipc'],
    });
    let current: Request | undefined;
    // The first message only says that the process is ready.
    child.on('message', (made: Made) => {
      current?.resolve(made);
      current = this.#waiting.shift();
      if (current) return void child.send(current.job);
      this.#processes--;
      child.disconnect();
    });
    child.on('exit', (status) => {
      if (status === 0) return;
      const failure = new Error('the start worlds could not be made');
      for (const request of [current, ...this.#waiting.splice(0)]) request?.reject(failure);
    });
  }
}
