import { entryOf } from '../../../kernel/records';
import { posixRegex } from '../../../shell/posix-regex';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { complain, filterLines, wrongCall } from './common';

const styles: Readonly<Record<string, (line: number, width: number) => string>> = {
  ln: (line, width) => String(line).padEnd(width),
  rn: (line, width) => String(line).padStart(width),
  rz: (line, width) => String(line).padStart(width, '0'),
};

export const nl = program(
  gnu(
    optionList(
      'body: -b, --body-numbering=VALUE',
      'start: -v, --starting-line-number=VALUE',
      'increment: -i, --line-increment=VALUE',
      'format: -n, --number-format=VALUE',
      'width: -w, --number-width=VALUE',
      'separator: -s, --number-separator=VALUE',
    ),
  ),
  async (process, options) => {
    const width = Number(options.value('width') ?? 6);
    const format = options.value('format') ?? 'rn';
    const style = entryOf(styles, format);
    if (!style) return wrongCall(process, `invalid line numbering format: ‘${format}’`);
    const body = options.value('body') ?? 't';
    if (!/^([atn]$|p)/.test(body)) return complain(process, `invalid body numbering style: ‘${body}’`);
    const pattern = body.startsWith('p') ? posixRegex(body.slice(1)) : null;
    const counts = (line: string) => (pattern ? pattern.test(line) : body === 'a' || (body === 't' && line !== ''));
    const separator = options.value('separator') ?? '\t';
    const step = Number(options.value('increment') ?? 1);
    let number = Number(options.value('start') ?? 1) - step;
    return filterLines(process, options.operands, (line) => {
      if (!counts(line)) return `${' '.repeat(width + separator.length)}${line}\n`;
      number += step;
      return `${style(number, width)}${separator}${line}\n`;
    });
  },
);
