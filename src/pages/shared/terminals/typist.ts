import type { Terminal } from '@xterm/xterm';

const BACKSPACE = '\x7f';

/** Types commands for the user. Each replaces the last one if that is untouched, or the two would run as one line. */
export class Typist {
  #untouched = '';

  type(xterm: Terminal, text: string): void {
    if (this.#untouched !== '') xterm.input(BACKSPACE.repeat([...this.#untouched].length));
    xterm.paste(text);
    this.#untouched = text;
  }

  /** Call on any input, and when a new shell begins. */
  forget(): void {
    this.#untouched = '';
  }
}
