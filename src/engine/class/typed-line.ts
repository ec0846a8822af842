import { entryOf } from '../../kernel/records';
import { PASTE_END, PASTE_START } from '../../shell/readline/keys';

const INTERRUPT = '\x03';
const KEYS = /\x1b(?:\[[\d;]*|O)([A-Za-z~])|./gsu;
const KEY_SYMBOLS: Readonly<Record<string, string>> = {
  A: '↑',
  B: '↓',
  C: '→',
  D: '←',
  '\t': '⇥',
  '\x1b': '⎋',
  [INTERRUPT]: '^C',
};

const isNewline = (key: string) => key === '\r' || key === '\n';

/** A terminal's unsent line, as far as its keys alone show it. */
export class TypedLine {
  #keys: string[] = [];

  /** Returns the lines that these keys end. A paste always arrives whole. */
  read(data: string): string[] {
    const lines: string[] = [];
    let isPasting = false;

    for (const [key, sequence] of data.matchAll(KEYS)) {
      if (key === PASTE_START || key === PASTE_END) isPasting = key === PASTE_START;
      this.#edit(key, sequence);

      // Pasted lines wait for Enter, and can be erased until then.
      if (isPasting) continue;
      if (key === INTERRUPT) lines.push(this.#take().replaceAll('\n', '↵'));
      if (isNewline(key)) lines.push(...this.#take().split('\n'));
    }

    return lines.filter((line) => line !== '');
  }

  #edit(key: string, sequence: string | undefined): void {
    const symbol = entryOf(KEY_SYMBOLS, sequence ?? key);
    // The shell drops the newline at the end of a paste.
    const erases = key === '\x7f' || (key === PASTE_END && this.#keys.at(-1) === '\n');

    if (erases) this.#keys.pop();
    else if (key === '\x15') this.#keys = [];
    else if (isNewline(key)) this.#keys.push('\n');
    else if (symbol && (sequence || key < ' ')) this.#keys.push(symbol);
    else if (key >= ' ') this.#keys.push(key);
  }

  #take(): string {
    return this.#keys.splice(0).join('');
  }
}
