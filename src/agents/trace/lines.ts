import type { Observer } from '../../kernel/observer';

/** It begins as a shell's trace does, and can't be mistaken for one of the real agent. */
const MARK = '+ [quorate] ';

/** The lines of one run's trace. */
export class Trace {
  readonly #lines: string[];
  #taken: number;

  /** Goes on from the `text` of an earlier step. */
  constructor(earlier = '') {
    this.#lines = earlier.match(/.*\n/g) ?? [];
    this.#taken = this.#lines.length;
  }

  /** An agent that waits repeats its checks, so each is noted again only when it finds something else. */
  readonly observe: Observer = (subject, finding) => {
    const line = lineOf(finding === undefined ? subject : `${subject}: ${finding}`);
    const start = finding === undefined ? line : `${MARK}${subject}: `;
    if (this.#lines.findLast((each) => each.startsWith(start)) !== line) this.#lines.push(line);
  };

  begin(type: string, action: string): void {
    this.observe(`${type} ${action}: these are the simulated agent's checks, not the real script's commands`);
  }

  end(status: number): void {
    this.observe(`exit ${status}`);
  }

  get text(): string {
    return this.#lines.join('');
  }

  /** The lines since the last call. */
  take(): string {
    const text = this.#lines.slice(this.#taken).join('');
    this.#taken = this.#lines.length;
    return text;
  }
}

const lineOf = (text: string) => `${MARK}${text.replace(/\s+/g, ' ').trim()}\n`;
