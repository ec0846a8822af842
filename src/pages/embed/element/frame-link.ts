import type { FromFrame, ToFrame } from '../protocol';

// A script that was loaded as a module is not the current script.
const script = (document.currentScript ?? document.querySelector('script[src$="embed.js"]')) as HTMLScriptElement;
const PAGE = new URL('embed.html', script.src);

/** The element's iframe and the messages to it, which wait until its cluster is ready. */
export class FrameLink {
  readonly iframe = document.createElement('iframe');
  /** Null once the frame is ready. */
  #waiting: ToFrame[] | null = [];
  #saved: ArrayBuffer | undefined;
  /** Null once the frame listens to the keyboard itself. */
  #keys: string[] | null = [];

  load(options: URLSearchParams, saved?: ArrayBuffer): void {
    this.#saved = saved;
    this.iframe.allow = 'clipboard-write';
    this.iframe.src = `${PAGE}#${options}`;
  }

  send(message: ToFrame): void {
    if (this.#waiting) this.#waiting.push(message);
    else this.#post(message);
  }

  /** Keeps what is typed before the frame's script has arrived, which would be lost or taken for a deck's shortcuts. */
  keepKey(event: KeyboardEvent): void {
    const { key, ctrlKey, altKey, metaKey } = event;
    if (!this.#keys || ctrlKey || altKey || metaKey || !/^(.|Enter|Backspace)$/.test(key)) return;

    event.preventDefault();
    event.stopPropagation();
    this.#keys.push(key);
  }

  /** Takes back a block that has not been sent yet. False if it is too late. */
  withdraw(id: number): boolean {
    this.#waiting &&= this.#waiting.filter((message) => message.kind !== 'run' || message.id !== id);
    return this.#waiting !== null;
  }

  /** Handles any message to the window. Returns it if it is from this frame. */
  receive({ source, origin, data }: MessageEvent<FromFrame>): FromFrame | null {
    if (source !== this.iframe.contentWindow || origin !== PAGE.origin) return null;

    if (data.kind === 'listening' && this.#keys) {
      this.#post({ kind: 'keys', keys: this.#keys });
      this.#keys = null;
    }

    if (data.kind === 'need-saved' && this.#saved) this.#post({ kind: 'saved', bytes: this.#saved });

    if (data.kind === 'ready') {
      const waiting = this.#waiting ?? [];
      this.#waiting = null;
      for (const message of waiting) this.send(message);
    }

    return data;
  }

  #post(message: ToFrame): void {
    this.iframe.contentWindow?.postMessage(message, PAGE.origin);
  }
}
