import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { displayWidth } from '../../kit/width';
import { withOptions } from '../../options';
import { complain, filterLines, quoted } from './common';
import { stopsOf } from './tab-stops';

export const expand: Program = (process) =>
  withOptions(process, optionList('-i, --initial', '-t, --tabs=VALUE'), async (options) => {
    const next = stopsOf(options.value('tabs') ?? '8');
    if (!next) {
      await complain(process, `tab size contains invalid character(s): ${quoted(options.value('tabs') ?? '')}`);
      return 1;
    }
    return filterLines(process, options.operands, (line) => {
      let out = '';
      let column = 0;
      let atStart = true;
      for (const character of line) {
        if (character === '\t' && (atStart || !options.has('initial'))) {
          const stop = next(column);
          out += ' '.repeat(stop - column);
          column = stop;
          continue;
        }
        if (character !== ' ') atStart = false;
        out += character;
        column += displayWidth(character);
      }
      return `${out}\n`;
    });
  });
