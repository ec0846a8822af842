import manualPage from '../../../../content/man/commands/strings.txt?raw';
import { entryOf } from '../../../kernel/records';
import { FileError } from '../../../machine/files';
import type { Input, Program } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { helpFrom } from '../../kit/help';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { openOperand } from '../../system/coreutils/common';
import { eachString } from './rows';

const USAGE = helpFrom(manualPage, 'Usage: strings [option(s)] [file(s)]');

/** strings of binutils: what can be read in a file that isn't a text. */
export const strings: Program = program(
  {
    options: optionList(
      harmless('-a, --all', '-d, --data'),
      'name: -f, --print-file-name',
      '-n, --bytes=NUMBER',
      '-t, --radix=RADIX',
      'octal: -o',
      'separator: -s, --output-separator=STRING',
      '-h, --help',
      '-v, -V, --version',
    ),
    usage: USAGE,
    answers: { help: USAGE, version: 'GNU strings version 2.35.2-24.el9\n' },
  },
  async (process, given) => {
    const least = Number(given.value('bytes') ?? 4);
    if (!Number.isInteger(least) || least < 1) refuse(`strings: invalid minimum string length ${given.value('bytes')}`);
    const radix = entryOf({ o: 8, d: 10, x: 16 }, given.has('octal') ? 'o' : (given.value('radix') ?? ''));
    let status = 0;
    for (const file of given.operands.length > 0 ? given.operands : ['-']) {
      let input: Input;
      try {
        input = await openOperand(process, file);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        const why = error.code === 'ENOENT' ? `'${file}': No such file` : `${file}: ${error.text}`;
        await process.stderr.write(
          error.code === 'EISDIR' ? `strings: Warning: '${file}' is a directory\n` : `strings: ${why}\n`,
        );
        status = 1;
        continue;
      }
      const name = given.has('name') ? `${file === '-' ? '{standard input}' : file}: ` : '';
      const end = given.value('separator') ?? '\n';
      await eachString(input, async (text, at) => {
        const place = radix === undefined ? '' : `${at.toString(radix).padStart(7)} `;
        if (text.length >= least) await process.stdout.write(name + place + text + end);
      });
    }
    return status;
  },
);
