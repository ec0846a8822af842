import type { EventEmitter } from 'node:events';
import type { Endpoint } from 'comlink';

/** Set in the environment of the grading process. */
export const GRADING_PROCESS = 'QUORATE_GRADING_PROCESS';

interface Channel extends Pick<EventEmitter, 'on'> {
  send?(message: object, callback: () => void): boolean;
}

/** Lets Comlink use either end of a child process's channel. */
export function endpointOf(channel: Channel): Endpoint {
  const target = new EventTarget();
  channel.on('message', (data) => target.dispatchEvent(new MessageEvent('message', { data })));
  return {
    addEventListener: target.addEventListener.bind(target),
    removeEventListener: target.removeEventListener.bind(target),
    // Sending fails only when the other process has ended, which each side notices by itself.
    postMessage: (message) => channel.send?.(message, () => {}),
  };
}
