import { matchesPattern } from '../pattern';
import type { Shell } from '../shell';
import { BASH_VERSION } from '../shell';
import { topics } from './topics';

const HEADING = `GNU bash, version ${BASH_VERSION} (x86_64-redhat-linux-gnu)
The shell runs the commands below by itself, without starting a program.
"help cd" explains one of them.
Programs have manual pages instead: "man ls".

A line that ends in > was cut short. One that begins with * was switched off
by "enable -n".

`;

/** All of them in two columns, cut where they are too long. */
function overview(shell: Shell): string {
  const cut = (text: string, width: number) => (text.length > width ? `${text.slice(0, width - 1)}>` : text);
  const lines = topics.map(([name, synopsis]) => ({ star: shell.disabledBuiltins.has(name) ? '*' : ' ', synopsis }));
  const height = Math.ceil(lines.length / 2);
  return lines
    .slice(0, height)
    .map((left, i) => {
      const right = lines[i + height];
      const start = left.star + cut(left.synopsis, 38);
      return right ? `${start.padEnd(40)}${right.star}${cut(right.synopsis, 37)}\n` : `${start}\n`;
    })
    .join('');
}

export async function help(shell: Shell, args: readonly string[]): Promise<number> {
  const letters = args.filter((arg) => /^-[dms]+$/.test(arg)).join('');
  const bad = args.find((arg) => /^-./.test(arg) && arg !== '--' && !/^-[dms]+$/.test(arg));
  if (bad !== undefined) {
    await shell.error(`help: ${bad.slice(0, 2)}: invalid option`);
    await shell.writeError('help: usage: help [-dms] [pattern ...]\n');
    return 2;
  }
  const patterns = args.filter((arg) => !arg.startsWith('-'));
  if (patterns.length === 0) {
    await shell.print(HEADING + overview(shell));
    return 0;
  }
  let status = 0;
  for (const pattern of patterns) {
    const exact = topics.filter(([name]) => name === pattern);
    const isPattern = /[*?[]/.test(pattern);
    const found =
      exact.length > 0
        ? exact
        : topics.filter(([name]) =>
            isPattern ? matchesPattern(name, pattern, { extended: false }) : name.startsWith(pattern),
          );
    if (found.length === 0) {
      status = await shell.fail(
        `help: no help topics match \`${pattern}'.  Try \`help help' or \`man -k ${pattern}' or \`info ${pattern}'.`,
      );
      continue;
    }
    if (isPattern && exact.length === 0) await shell.print(`Shell commands matching keyword \`${pattern}'\n\n`);
    for (const [name, synopsis, purpose] of found) {
      if (letters.includes('d')) await shell.print(`${name} - ${purpose}\n`);
      else if (letters.includes('s')) await shell.print(`${name}: ${synopsis}\n`);
      else if (letters.includes('m'))
        await shell.print(
          `NAME\n    ${name} - ${purpose}\n\nSYNOPSIS\n    ${synopsis}\n\nDESCRIPTION\n    ${purpose}\n`,
        );
      else await shell.print(`${name}: ${synopsis}\n    ${purpose}\n`);
    }
  }
  return status;
}
