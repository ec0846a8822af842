const PERIOD_MS = 100;
/** More lines than this in one period are a flood, of which nobody can read each frame. */
const LINES_MAX = 150;

/** Passes a terminal's output on at once, but a flood only ten times a second. Painting it in every frame would hold up clicks. */
export class OutputPacer {
  readonly #send: (data: string) => void;
  #held = '';
  #lines = 0;
  #period: ReturnType<typeof setTimeout> | undefined;

  constructor(send: (data: string) => void) {
    this.#send = send;
  }

  write(data: string): void {
    if (this.#lines > LINES_MAX) {
      this.#held += data;
      return;
    }

    this.#period ??= setTimeout(() => this.flush(), PERIOD_MS);
    this.#lines += data.split('\n', LINES_MAX + 2).length - 1;
    this.#send(data);
  }

  /** Sends what is held, and begins a new period. */
  flush(): void {
    const held = this.#held;
    clearTimeout(this.#period);
    this.#period = undefined;
    this.#held = '';
    this.#lines = 0;

    if (held !== '') this.write(held);
  }
}
