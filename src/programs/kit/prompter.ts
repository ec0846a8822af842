import type { Process } from '../../shell/process';
import { type EditorResult, LineEditor } from '../../shell/readline/editor';

/** Completion candidates: a fixed list, or a function of the preceding words and the current one. */
type Words = readonly string[] | ((before: readonly string[], current: string) => readonly string[]);

/** Reads lines as readline does. On a terminal it offers editing, history and Tab; otherwise it reads plain lines. */
export class Prompter {
  #typedAhead = '';

  constructor(
    readonly process: Process,
    readonly history: string[] = [],
  ) {}

  async ask(prompt: string, words: Words = []): Promise<EditorResult> {
    const { stdin, stdout, tty } = this.process;
    if (!tty || !stdin.isTerminal) {
      await stdout.write(prompt);
      const text = await stdin.readLine();
      return text === null ? { kind: 'end' } : { kind: 'line', text };
    }
    const complete = (line: string, cursor: number) => {
      const start = line.slice(0, cursor).lastIndexOf(' ') + 1;
      const current = line.slice(start, cursor);
      const all = typeof words === 'function' ? words(line.slice(0, start).match(/\S+/g) ?? [], current) : words;
      const candidates = all.filter((word) => word.startsWith(current));
      return { start, candidates, suffix: /[/=]$/.test(candidates[0] ?? '') ? '' : ' ' };
    };
    const editor = new LineEditor({ prompt, columns: tty.columns, history: this.history, complete });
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
        if (result?.kind === 'line' && result.text !== '') this.history.push(result.text);
        if (result) return result;
      }
    } finally {
      tty.setRaw(false);
      tty.setEcho(true);
    }
  }
}
