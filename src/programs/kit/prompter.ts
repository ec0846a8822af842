import type { Process } from '../../shell/process';
import { type EditorResult, LineEditor } from '../../shell/readline/editor';

/** Asks for lines as programs with readline do: on a terminal with editing, history and Tab, else as they come. */
export class Prompter {
  readonly #history: string[] = [];
  #typedAhead = '';

  constructor(readonly process: Process) {}

  /** `words`: what Tab completes to. */
  async ask(prompt: string, words: readonly string[] = []): Promise<EditorResult> {
    const { stdin, stdout, tty } = this.process;
    if (!tty || !stdin.isTerminal) {
      await stdout.write(prompt);
      const text = await stdin.readLine();
      return text === null ? { kind: 'end' } : { kind: 'line', text };
    }
    const complete = (line: string, cursor: number) => {
      const start = line.slice(0, cursor).lastIndexOf(' ') + 1;
      return { start, candidates: words.filter((word) => word.startsWith(line.slice(start, cursor))) };
    };
    const editor = new LineEditor({ prompt, columns: tty.columns, history: this.#history, complete });
    tty.setRaw(true);
    tty.setEcho(false);
    try {
      await stdout.write(editor.start());
      for (;;) {
        const keys = this.#typedAhead || (await stdin.read());
        if (keys === null) return { kind: 'end' };
        const { output, result, rest } = editor.feed(keys);
        this.#typedAhead = result ? rest : '';
        await stdout.write(output.replaceAll('\r\n', '\n'));
        if (result?.kind === 'line' && result.text !== '') this.#history.push(result.text);
        if (result) return result;
      }
    } finally {
      tty.setRaw(false);
      tty.setEcho(true);
    }
  }
}
