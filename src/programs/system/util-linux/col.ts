import manualPage from '../../../../content/man/commands/col.txt?raw';
import type { Program } from '../../../shell/process';
import { helpFrom } from '../../kit/help';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { filterLines } from '../coreutils/common';

const COL_USAGE = helpFrom(manualPage, '\nUsage:\n col [options]');

/** col: text that was meant for a printer, as `man` once made it: what was struck over is gone with `-b`. */
export const col: Program = program(
  {
    options: optionList(
      '-b, --no-backspaces',
      unsimulated('-f, --fine', '-p, --pass', '-h, --tabs'),
      '-x, --spaces',
      harmless('-l, --lines=NUM'),
      '-H, --help',
      '-V, --version',
    ),
    usage: "Try 'col --help' for more information.\n",
    answers: { help: COL_USAGE, version: 'col from util-linux 2.37.4\n' },
  },
  (process, given) =>
    filterLines(process, [], (line) => {
      const cells: string[] = [];
      let at = 0;
      for (const character of line) {
        if (character === '\b') at = Math.max(0, at - 1);
        else if (character === '\r') at = 0;
        else if (character === '\t') at += 8 - (at % 8);
        else if (character >= ' ') {
          const before = cells[at];
          const strikes = !given.has('no-backspaces') && before !== undefined && before !== ' ' && before !== character;
          cells[at] = strikes ? `${before}\b${character}` : character;
          at++;
        }
      }
      const text = Array.from(cells, (cell) => cell ?? ' ');
      let out = '';
      for (let column = 0; column < text.length; column++) {
        let end = column;
        while (text[end] === ' ') end++;
        const stop = column + 8 - (column % 8);
        if (!given.has('spaces') && end >= stop && end > column + 1) {
          out += '\t';
          column = stop - 1;
        } else out += text[column];
      }
      return `${out.trimEnd()}\n`;
    }),
);
