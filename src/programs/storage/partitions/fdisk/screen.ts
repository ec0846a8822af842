import type { Process, Tty } from '../../../../shell/process';
import { type Key, parseKeys } from '../../../../shell/readline/keys';
import { refuse } from '../../../kit/errors';
import { cut, displayWidth, fill } from '../../../kit/width';

export const inverse = (text: string): string => `\x1b[7m${text}\x1b[m`;

/** The whole terminal, as cfdisk uses it: lines from the top, lines at the bottom, and keys by their names. */
export class Screen {
  readonly #keys: Key[] = [];
  top: readonly string[] = [];

  constructor(
    readonly process: Process,
    readonly tty: Tty,
  ) {}

  centred(text: string): string {
    return cut(' '.repeat(Math.max(0, (this.tty.columns - displayWidth(text)) >> 1)) + text, this.tty.columns);
  }

  /** The lines that fit on the screen, including the selected one, which is highlighted. */
  list(lines: readonly string[], chosen: number): string[] {
    const { rows, columns } = this.tty;
    const available = Math.max(1, rows - 10);
    const from = chosen - (chosen % available);
    const shown = lines.map((line, index) =>
      index === chosen ? inverse(fill(cut(`>>  ${line}`, columns), columns)) : cut(`    ${line}`, columns),
    );
    return shown.slice(from, from + available);
  }

  /** Draws, and gives the next key. Ctrl-C ends the program. */
  async key(bottom: readonly string[], top = this.top): Promise<string> {
    const placed = (lines: readonly string[], row: number) =>
      lines.map((line, index) => `\x1b[${row + index};1H${line}`).join('');
    await this.process.stdout.write(
      `\x1b[H\x1b[2J${placed(top, 1)}${placed(bottom, this.tty.rows + 1 - bottom.length)}`,
    );
    while (this.#keys.length === 0) {
      const data = (await this.process.stdin.read()) ?? refuse();
      if (data === '\x1b') return 'Escape';
      this.#keys.push(
        ...parseKeys(data).keys.flatMap((key): Key[] =>
          key.kind === 'key' ? [key] : [...key.text].map((text) => ({ kind: 'text', text })),
        ),
      );
    }
    const key = this.#keys.shift() as Key;
    if (key.kind !== 'key') return key.text;
    return key.name === 'C-c' ? refuse() : key.name;
  }

  async choose<Item>(
    title: string,
    items: readonly Item[],
    name: (item: Item) => string,
    first = 0,
  ): Promise<Item | undefined> {
    for (let at = Math.max(0, first); ;) {
      const key = await this.key([], ['', this.centred(title), '', ...this.list(items.map(name), at)]);
      if (key === 'Enter') return items[at];
      if (key === 'Escape' || key === 'q') return undefined;
      at = moved(at, key, items.length);
    }
  }

  async text(prompt: string, offered: string, hint: string): Promise<string | undefined> {
    for (let text = offered, isFresh = true; ; isFresh = false) {
      const key = await this.key([` ${prompt}${text}${inverse(' ')}`, '', '', this.centred(hint)]);
      if (key === 'Enter') return text;
      if (key === 'Escape') return undefined;
      if (key === 'Backspace') text = text.slice(0, -1);
      else if (key.length === 1) text = (isFresh ? '' : text) + key;
    }
  }
}

/** The place in a list after a key. */
export function moved(at: number, key: string, length: number): number {
  return Math.max(0, Math.min(length - 1, at + Number(key === 'Down') - Number(key === 'Up')));
}
