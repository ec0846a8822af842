import type { Output, Process } from '../../../shell/process';
import { type Preferences, preference, prefers } from './preferences';

const STYLES = { bold: 1, underline: 4, red: 31, green: 32, blue: 34, magenta: 35 };
export type Style = keyof typeof STYLES;

/** Columns where the output is no terminal. */
const FILE_WIDTH = 132;

/** What a command prints: gathered while its transaction runs, and written after it. */
export class Console {
  readonly #pending: [Output, string][] = [];

  constructor(
    private readonly process: Process,
    private readonly preferences: Preferences,
  ) {}

  get width(): number {
    return (this.process.stdout.isTerminal && this.process.tty?.columns) || FILE_WIDTH;
  }

  paint(text: string, ...styles: readonly Style[]): string {
    if (!this.process.stdout.isTerminal || !prefers(this.preferences, 'color_mode')) return text;
    return `${styles.map((style) => `\x1b[${STYLES[style]}m`).join('')}${text}\x1b[0m`;
  }

  raw(text: string): void {
    this.#pending.push([this.process.stdout, text]);
  }

  display(text: string): void {
    this.raw(`${this.paint(text)}\n`);
  }

  info(text: string): void {
    if (['info', 'debug'].includes(preference(this.preferences, 'loglevel_console')))
      this.display(this.paint(text, 'green'));
  }

  error(text: string): void {
    this.#pending.push([this.process.stderr, `${this.paint(this.paint(text, 'red'))}\n`]);
  }

  forget(): void {
    this.#pending.length = 0;
  }

  async flush(): Promise<void> {
    for (const [stream, text] of this.#pending.splice(0)) await stream.write(text);
  }
}

export const underlined = (title: string, sign = '='): string => `${title}\n${sign.repeat(title.length)}\n`;
