/** Real time and the real event loop. */
export interface WallClock {
  /** Milliseconds, monotonic. */
  now(): number;
  /** Lets pending messages be handled, with as little delay as possible. */
  yieldToEventLoop(): Promise<void>;
  /** Resolves after `ms`, or as soon as `wake` is called. */
  sleep(ms: number): { done: Promise<void>; wake: () => void };
}

/** Works in a worker, a page and Node. */
export function realWallClock(): WallClock {
  return {
    now: () => performance.now(),
    yieldToEventLoop: makeYield(),
    sleep(ms) {
      let wake = () => {};
      const done = new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, ms);
        wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
      return { done, wake };
    },
  };
}

/** Yields by posting a message to itself, because browsers clamp nested timers to 4 ms. */
function makeYield(): () => Promise<void> {
  if (typeof setImmediate === 'function') return () => new Promise((resolve) => setImmediate(resolve));
  const channel = new MessageChannel();
  const waiting: (() => void)[] = [];
  channel.port1.onmessage = () => waiting.shift()?.();
  return () =>
    new Promise((resolve) => {
      waiting.push(resolve);
      channel.port2.postMessage(null);
    });
}
