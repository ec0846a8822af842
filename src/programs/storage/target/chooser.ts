import type { Process } from '../../../shell/process';

/** Lets one of these lines be chosen with the arrow keys; ^C keeps the one that it began at. */
export async function choose(process: Process, lines: readonly string[], first: number): Promise<number> {
  const { tty, stdin, stdout } = process;
  const ask = async () => {
    for (let at = first; ;) {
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
  tty?.setRaw(true);
  tty?.setEcho(false);
  try {
    await stdout.write('\x1b[?1049h\x1b[?7l');
    const chosen = await ask();
    await stdout.write('\x1b[?7h\x1b[?1049l');
    return chosen;
  } finally {
    tty?.setRaw(false);
    tty?.setEcho(true);
  }
}
