import type { EngineNotice } from '../protocol';

export type TerminalNotice = Extract<EngineNotice, { terminal: number }>;

interface Held {
  readonly notice: TerminalNotice;
  isReady: boolean;
}

/** Holds back the terminals' output until the work that led to it is stored. A prompt on screen then means a safe command. */
export class OutputGate {
  readonly #emit: (notice: EngineNotice) => void;
  readonly #secure: () => Promise<void> | null;
  readonly #onStored: () => void;
  #held: Held[] = [];

  /** `secure` starts storing the work, or returns null if there is nothing to wait for. `onStored` follows the output that waited. */
  constructor(emit: (notice: EngineNotice) => void, secure: () => Promise<void> | null, onStored: () => void) {
    this.#emit = emit;
    this.#secure = secure;
    this.#onStored = onStored;
  }

  get isHolding(): boolean {
    return this.#held.length > 0;
  }

  send(notice: TerminalNotice): void {
    if (notice.kind === 'terminal.closed' || notice.kind === 'terminal.unread') {
      // The page has to learn of a shell's end before the view that makes it open the next one.
      this.release(notice.terminal);
      this.#emit(notice);
      return;
    }

    const storing = notice.kind === 'terminal.output' ? this.#secure() : null;
    const held = { notice, isReady: false };
    this.#held.push(held);

    if (storing) void storing.finally(() => this.#pass(held)).then(this.#onStored);
    else this.#pass(held);
  }

  /** Sends what is held of one terminal, or of all, without waiting any longer. */
  release(terminal?: number): void {
    const isReleased = ({ notice }: Held) => terminal === undefined || notice.terminal === terminal;
    const released = this.#held.filter(isReleased);
    this.#held = this.#held.filter((held) => !isReleased(held));
    for (const { notice } of released) this.#emit(notice);
  }

  #pass(held: Held): void {
    held.isReady = true;
    while (this.#held[0]?.isReady) this.#emit((this.#held.shift() as Held).notice);
  }
}
