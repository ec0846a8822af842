import type { CheckerRequests } from '../../engine/class/checker';
import { RefusalError } from '../../engine/class/refusal';

/** The student's own worker file, which under this name checks results (tools/vite-class.ts). */
const ADDRESS: string = import.meta.env.ENGINE_WORKER ?? 'src/engine/worker.ts?worker_file&type=module';

/** A worker that does one thing at a time, and is replaced by a new one when it takes too long or fails. */
export class Checker {
  #worker: Worker | null = null;
  #reject: (refusal: RefusalError) => void = () => {};

  /** Rejects with RefusalError. */
  ask<Name extends keyof CheckerRequests>(seconds: number, name: Name, ...params: Parameters<CheckerRequests[Name]>) {
    this.#worker ??= new Worker(ADDRESS, { type: 'module', name: 'checker' });
    const worker = this.#worker;
    const timer = setTimeout(() => this.end(new RefusalError('time', `${seconds} s`)), seconds * 1000);
    return new Promise((resolve, reject) => {
      this.#reject = reject;
      worker.onerror = ({ message }) => this.end(new RefusalError('crash', message));
      worker.onmessage = ({ data }) =>
        'error' in data ? this.end(new RefusalError('crash', data.error)) : resolve(data.answer);
      worker.postMessage([name, ...params]);
    }).finally(() => clearTimeout(timer)) as ReturnType<CheckerRequests[Name]>;
  }

  end(why = new RefusalError('time')): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#reject(why);
  }
}

const ERRAND_SECONDS = 60;

/** One question, in a worker of its own. Rejects with RefusalError. */
export function errand<Name extends keyof CheckerRequests>(name: Name, ...params: Parameters<CheckerRequests[Name]>) {
  const checker = new Checker();
  return checker.ask(ERRAND_SECONDS, name, ...params).finally(() => checker.end()) as ReturnType<CheckerRequests[Name]>;
}
