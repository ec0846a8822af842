import { byteLength } from '../../../machine/bytes';
import { holdingItems } from '../../../shell/memory';
import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { displayWidth } from '../../kit/width';
import { withOptions } from '../../options';
import { complain, eachOperand, quoted } from './common';

/** fold: breaks lines at a width. */
export const fold: Program = (process) =>
  withOptions(
    process,
    optionList('-b, --bytes', '-s, --spaces', '-w, --width=VALUE'),
    async (options) => {
      const given = options.value('width') ?? '80';
      const width = Number(given);
      if (!/^\d+$/.test(given) || width === 0) {
        await complain(process, `invalid number of columns: ${quoted(given)}`);
        return 1;
      }
      const size = (character: string, column: number) =>
        options.has('bytes')
          ? byteLength(character)
          : character === '\t'
            ? 8 - (column % 8)
            : character === '\b'
              ? -1
              : displayWidth(character);
      const broken = (line: string): string => {
        holdingItems(line.length);
        let out = '';
        let part = '';
        let column = 0;
        for (const character of line) {
          let next = column + size(character, column);
          if (next > width && part !== '') {
            const blank = options.has('spaces') ? part.search(/[ \t][^ \t]*$/) : -1;
            const rest = blank < 0 ? '' : part.slice(blank + 1);
            out += `${part.slice(0, part.length - rest.length)}\n`;
            part = rest;
            column = [...rest].reduce((sum, each) => sum + size(each, sum), 0);
            next = column + size(character, column);
          }
          part += character;
          column = next;
        }
        return out + part;
      };
      return eachOperand(process, options.operands, async (input) => {
        const text = await input.readAll();
        await process.stdout.write(text.split('\n').map(broken).join('\n'));
      });
    },
    { argv: process.argv.map((word, i) => (i > 0 && /^-\d+$/.test(word) ? `-w${word.slice(1)}` : word)) },
  );
