import { entryOf } from '../../kernel/records';

const KEYS = /\x1b(?:\[[\d;]*|O)([A-Za-z~])|./gsu;
const KEY_SYMBOLS: Readonly<Record<string, string>> = {
  A: '↑',
  B: '↓',
  C: '→',
  D: '←',
  '\t': '⇥',
  '\x1b': '⎋',
  '\x03': '^C',
};
const PASTE_START = '\x1b[200~';
const PASTE_END = '\x1b[201~';

/** A terminal's unsent line, as far as its keys alone show it. */
export class TypedLine {
  #keys: string[] = [];
  #isPasting = false;

  /** Returns the lines that these keys end. */
  read(data: string): string[] {
    return [...data.matchAll(KEYS)].flatMap(([key, sequence]) => {
      this.#edit(key, sequence);

      // Pasted lines wait for Enter, and can be erased until then.
      return '\r\n\x03'.includes(key) && !this.#isPasting ? this.#take() : [];
    });
  }

  #edit(key: string, sequence: string | undefined): void {
    const symbol = entryOf(KEY_SYMBOLS, sequence ?? key);

    if (key === PASTE_START || key === PASTE_END) this.#isPasting = key === PASTE_START;
    else if (key === '\x7f') this.#keys.pop();
    else if (key === '\x15') this.#keys = [];
    else if (key === '\r' || key === '\n') this.#keys.push('\n');
    else if (symbol && (sequence || key < ' ')) this.#keys.push(symbol);
    else if (key >= ' ') this.#keys.push(key);
  }

  #take(): string[] {
    const lines = this.#keys.splice(0).join('').split('\n');
    return lines.filter((line) => line !== '');
  }
}
