import type { Process } from '../../../shell/process';
import { failWith } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { storeFile } from '../../kit/store-file';
import { absolute, changing, openText } from '../../system/coreutils/common';
import { exceptionClass } from './classes';
import { jsonText, parseJson } from './json';
import { Session } from './session';
import { Raised } from './values';

const HELP = `usage: python -m json.tool [-h] [--sort-keys] [--no-ensure-ascii]
                           [--json-lines] [--indent INDENT | --tab |
                           --no-indent | --compact]
                           [infile] [outfile]

Indents JSON so that it is easy to read, or says where its syntax is wrong.
Without file names, it works in a pipe.
`;

/** `python3 -m json.tool`: JSON, indented. */
export async function jsonTool(process: Process, argv: readonly string[]): Promise<number> {
  const call = {
    name: 'python -m json.tool',
    options: optionList(
      '-h, --help',
      '--sort-keys',
      '--no-ensure-ascii',
      '--json-lines',
      '--indent=INDENT',
      '--tab',
      '--no-indent',
      '--compact',
    ),
    status: 2,
    answers: { help: HELP },
  };
  const given = await readCommandLine(process, { ...call, argv });
  if (typeof given === 'number') return given;
  const [from = '-', to] = given.operands;
  const text = await openText(process, from);
  if (text === undefined) return 2;
  const { python } = new Session(process, [], '<string>', process.cwd);
  const isFlat = given.has('no-indent') || given.has('compact');
  const indent = given.has('tab') ? '\t' : ' '.repeat(Number(given.value('indent') ?? 4));
  const style = {
    indent: isFlat ? null : indent,
    sortKeys: given.has('sort-keys'),
    isAscii: !given.has('no-ensure-ascii'),
    comma: given.has('compact') || !isFlat ? ',' : ', ',
    colon: given.has('compact') ? ':' : ': ',
    otherwise: null,
  };
  const parts = given.has('json-lines') ? text.split('\n').filter((line) => line.trim() !== '') : [text];
  let out = '';
  try {
    for (const part of parts)
      out += `${await jsonText(python, parseJson(part, exceptionClass('ValueError')), style)}\n`;
  } catch (error) {
    if (!(error instanceof Raised)) throw error;
    return failWith(process, await python.text(error.value));
  }
  if (to === undefined || to === '-') await process.stdout.write(out);
  else storeFile(process, absolute(process, to), out, changing(process));
  return 0;
}
