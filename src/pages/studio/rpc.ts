/** A minimal RPC layer for calling the methods of an object in a worker. */

import type { RetryingWorker } from '../shared/downloads/retrying-worker';

export type Remote<T> = {
  readonly [K in keyof T]: T[K] extends (...args: infer A) => infer R ? (...args: A) => Promise<Awaited<R>> : never;
};

interface Call {
  readonly method: string;
  readonly args: readonly unknown[];
}

type Answer = { readonly value: unknown } | { readonly error: string };

/**
 * Returns a proxy for the worker's object. Each call has its own reply channel, which leaves the worker's main channel
 * to the engine protocol. MessagePort arguments are transferred.
 */
export function remote<T>(worker: RetryingWorker): Remote<T> {
  const died = new Promise<never>((_resolve, reject) => worker.onCrash((message) => reject(new Error(message))));
  const call = async (method: string, args: unknown[]) => {
    const { port1, port2 } = new MessageChannel();
    worker.postMessage({ method, args } satisfies Call, [port2, ...args.filter((each) => each instanceof MessagePort)]);
    const answered = new Promise<Answer>((resolve) => {
      port1.onmessage = ({ data }) => resolve(data);
    });
    const answer = await Promise.race([answered, died]).finally(() => port1.close());
    if ('error' in answer) throw new Error(answer.error);
    return answer.value;
  };
  return new Proxy({} as Remote<T>, {
    get:
      (_, method: string) =>
      (...args: unknown[]) =>
        call(method, args),
  });
}

/** Handles a call on the worker's side. */
export async function answer(target: Promise<object>, { data, ports: [port] }: MessageEvent<Call>): Promise<void> {
  try {
    const object = await target;
    port?.postMessage({ value: await Reflect.get(object, data.method).apply(object, data.args) } satisfies Answer);
  } catch (error) {
    port?.postMessage({ error: error instanceof Error ? error.message : String(error) } satisfies Answer);
  }
}
