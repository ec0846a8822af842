/** Programs block when more than this many characters are waiting to be painted. */
export const HIGH_WATER = 64 * 1024;
/** Blocked programs resume when fewer than this many are waiting. */
const LOW_WATER = 16 * 1024;
/** Size limit of one message, to keep painting smooth. */
const CHUNK = 16 * 1024;

/** Batches a terminal's output and applies flow control until the page has painted it. */
export class OutputBuffer {
  #pending = '';
  /** Sent and not yet painted. */
  #sent = 0;
  #paused = false;
  readonly #send: (data: string) => void;
  readonly #pause: (paused: boolean) => void;

  constructor(send: (data: string) => void, pause: (paused: boolean) => void) {
    this.#send = send;
    this.#pause = pause;
  }

  get paused(): boolean {
    return this.#paused;
  }

  write(data: string): void {
    this.#pending += data;
    this.#updateFlowControl();
  }

  /** Sends pending output, up to the high-water mark. */
  flush(): void {
    while (this.#pending !== '' && this.#sent < HIGH_WATER) {
      const chunk = this.#pending.slice(0, CHUNK);
      this.#pending = this.#pending.slice(chunk.length);
      this.#sent += chunk.length;
      this.#send(chunk);
    }
    this.#updateFlowControl();
  }

  /** Records that the page has painted this many characters. */
  ack(characters: number): void {
    this.#sent = Math.max(0, this.#sent - characters);
    this.flush();
  }

  /** Drops a backlog, as Ctrl-C does on a tty. A line break remains, to keep the prompt on its own line. */
  discard(): void {
    if (this.#pending.length > CHUNK) this.#pending = '\r\n';
    this.#updateFlowControl();
  }

  #updateFlowControl(): void {
    const waiting = this.#pending.length + this.#sent;
    if (!this.#paused && waiting > HIGH_WATER) {
      this.#paused = true;
      this.#pause(true);
    } else if (this.#paused && waiting < LOW_WATER) {
      this.#paused = false;
      this.#pause(false);
    }
  }
}
