import type { Process } from '../../shell/process';
import { type EditorOptions, LineEditor } from '../../shell/readline/editor';
import { isTerminalTty } from '../../shell/terminaltty';

/** Has every key come at once and unseen while something is asked. */
async function withKeys<T>({ tty }: Process, ask: () => Promise<T>): Promise<T> {
  tty?.setRaw(true);
  tty?.setEcho(false);
  try {
    return await ask();
  } finally {
    tty?.setRaw(false);
    tty?.setEcho(true);
  }
}

/** The next line, edited with history and completion on a terminal; null at the end. ^C gives an empty one. */
export async function readLine(process: Process, options: Omit<EditorOptions, 'columns'>): Promise<string | null> {
  const { tty, stdin, stdout } = process;
  if (!isTerminalTty(tty) || !stdin.isTerminal) {
    await stdout.write(options.prompt);
    return stdin.readLine();
  }
  const editor = new LineEditor({ ...options, columns: tty.columns });
  // Python's readline has no bracketed paste: pasted lines run one by one.
  const draw = (text: string) => stdout.write(text.replace(/\x1b\[\?2004(h|l\r)|\r(?=\n)/g, ''));
  return withKeys(process, async () => {
    await draw(editor.start());
    for (let keys = await stdin.read(); keys !== null; keys = await stdin.read()) {
      editor.resize(tty.columns);
      const { output, result, rest } = editor.feed(keys);
      await draw(output);
      if (!result) continue;
      tty.unread(rest);
      return result.kind === 'line' ? result.text : result.kind === 'end' ? null : '';
    }
    return null;
  });
}

/** Lets one of these lines be chosen with the arrow keys; ^C keeps the one that it began at. */
export function choose(process: Process, lines: readonly string[], first: number): Promise<number> {
  const { tty, stdin, stdout } = process;
  const ask = async () => {
    for (let at = first; ; ) {
      const rows = tty?.rows ?? lines.length;
      const top = Math.max(0, at - rows + 1);
      const shown = lines
        .slice(top, top + rows)
        .map((line, index) => (top + index === at ? `\x1b[7m${line.replace(/\x1b\[\d+m/g, '')}\x1b[0m` : line));
      await stdout.write(`\x1b[H\x1b[J${shown.join('\n')}`);
      for (const [key, arrow] of ((await stdin.read()) ?? '\x03').matchAll(/\x1b[[O]([AB])|[\r\n\x03]/g)) {
        if (!arrow) return key === '\x03' ? first : at;
        at = Math.max(0, Math.min(lines.length - 1, at + (arrow === 'A' ? -1 : 1)));
      }
    }
  };
  return withKeys(process, async () => {
    await stdout.write('\x1b[?1049h\x1b[?7l');
    const chosen = await ask();
    await stdout.write('\x1b[?7h\x1b[?1049l');
    return chosen;
  });
}
