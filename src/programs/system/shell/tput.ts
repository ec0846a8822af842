import type { Program } from '../../../shell/process';

export const tput: Program = async (process) => {
  const [name] = process.argv.slice(1);
  const columns = process.tty?.columns ?? 80;
  const rows = process.tty?.rows ?? 24;
  const known: Record<string, string> = {
    cols: `${columns}\n`,
    lines: `${rows}\n`,
    clear: '\x1b[H\x1b[2J',
    bold: '\x1b[1m',
    sgr0: '\x1b(B\x1b[m',
    smul: '\x1b[4m',
    rmul: '\x1b[24m',
    rev: '\x1b[7m',
    civis: '\x1b[?25l',
    cnorm: '\x1b[?12l\x1b[?25h',
    colors: '256\n',
    el: '\x1b[K',
    ed: '\x1b[J',
    home: '\x1b[H',
    bel: '\x07',
  };
  if (name === undefined) {
    await process.stderr.write('usage: tput [-V] [-S] [-T term] capname\n');
    return 2;
  }
  const argument = process.argv[2] ?? '0';
  const text = name === 'setaf' ? `\x1b[3${argument}m` : name === 'setab' ? `\x1b[4${argument}m` : known[name];
  if (text === undefined) {
    await process.stderr.write(`tput: unknown terminfo capability '${name}'\n`);
    return 4;
  }
  await process.stdout.write(text);
  return 0;
};
