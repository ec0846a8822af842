import type { FromFrame, ToFrame } from '../protocol';

// A script that was loaded as a module is not the current script.
const script = (document.currentScript ?? document.querySelector('script[src$="embed.js"]')) as HTMLScriptElement;
const PAGE = new URL('embed.html', script.src);

/** The element's iframe and the messages to it, which wait until its cluster is ready. */
export class FrameLink {
  readonly iframe = document.createElement('iframe');
  /** Null once the frame is ready. */
  #waiting: ToFrame[] | null = [];

  load(options: URLSearchParams): void {
    this.iframe.allow = 'clipboard-write';
    this.iframe.src = `${PAGE}#${options}`;
  }

  send(message: ToFrame): void {
    if (this.#waiting) this.#waiting.push(message);
    else this.iframe.contentWindow?.postMessage(message, PAGE.origin);
  }

  /** Handles any message to the window. Returns its kind if it is from this frame. */
  receive({ source, origin, data }: MessageEvent<FromFrame>): FromFrame['kind'] | null {
    if (source !== this.iframe.contentWindow || origin !== PAGE.origin) return null;

    if (data.kind === 'ready') {
      const waiting = this.#waiting ?? [];
      this.#waiting = null;
      for (const message of waiting) this.send(message);
    }

    return data.kind;
  }
}
