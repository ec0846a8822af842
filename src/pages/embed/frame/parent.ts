import type { FromFrame, ToFrame } from '../protocol';

export function tellParent(message: FromFrame): void {
  parent.postMessage(message, '*');
}

/** The parent can be any site, so a listener must check the fields that it uses. */
export function listenToParent(listener: (message: ToFrame) => void): void {
  addEventListener('message', ({ source, data }: MessageEvent<ToFrame | null>) => {
    if (source === parent && data) listener(data);
  });
}
