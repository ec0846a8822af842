import { type Pause, Runtime } from '../kernel/runtime';

/** How long the simulation may keep the caller's timers and page waiting. */
const SLICE_MS = 25;

/** Uses a message, since a test's fake timers never fire. An open port would keep Node from ending. */
function yieldToEventLoop(): Promise<void> {
  const { port1, port2 } = new MessageChannel();

  return new Promise((resolve) => {
    const finish = () => {
      port1.close();
      resolve();
    };

    // To make an event for `onmessage`, Node would load its whole HTTP client.
    if ('once' in port1 && typeof port1.once === 'function') port1.once('message', finish);
    else port1.onmessage = finish;

    port2.postMessage(null);
  });
}

/** Lets the event loop run now and then, without which no signal could fire. Rejects once `signal` has. */
export function pauseFor(signal: AbortSignal | undefined): Pause {
  let sliceStart = performance.now();

  const pause = async () => {
    await yieldToEventLoop();
    signal?.throwIfAborted();
    sliceStart = performance.now();
  };

  return () => (signal?.aborted || performance.now() - sliceStart >= SLICE_MS ? pause() : null);
}

/** Stops waiting for `promise` when `signal` fires. */
export function unlessAborted<Result>(promise: Promise<Result>, signal: AbortSignal | undefined): Promise<Result> {
  if (!signal) return promise;

  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason);
    if (signal.aborted) abort();

    signal.addEventListener('abort', abort);
    void promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}

let abortableCalls = 0;

/**
 * Rejects as soon as `signal` fires, however many simulations `work` starts. It doesn't stop them, since clusters share
 * some of that work, such as the building of a start world.
 */
export async function abortable<Result>(work: () => Promise<Result>, signal: AbortSignal | undefined): Promise<Result> {
  if (!signal) return work();
  signal.throwIfAborted();

  abortableCalls++;
  Runtime.defaultPause ??= pauseFor(undefined);

  const result = work().finally(() => {
    abortableCalls--;
    if (abortableCalls === 0) Runtime.defaultPause = undefined;
  });
  return unlessAborted(result, signal);
}
