import { byteLength } from '../../../machine/bytes';
import { holdingItems } from '../../../shell/memory';
import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { displayWidth } from '../../kit/width';
import { withOptions } from '../../options';
import { complain, eachOperand, filterLines, quoted } from './common';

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

/** The next tab stop behind a column: every so many, or the ones that are listed, then every column. */
function stopsOf(text: string): ((column: number) => number) | null {
  const stops = text.split(/[ ,]+/).map(Number);
  if (stops.some((stop) => !Number.isInteger(stop) || stop <= 0)) return null;
  const [every = 8] = stops;
  if (stops.length === 1) return (column) => column + every - (column % every);
  return (column) => stops.find((stop) => stop > column) ?? column + 1;
}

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

export const unexpand: Program = (process) =>
  withOptions(process, optionList('-a, --all', 'first: --first-only', '-t, --tabs=VALUE'), async (options) => {
    const next = stopsOf(options.value('tabs') ?? '8');
    if (!next) {
      await complain(process, `tab size contains invalid character(s): ${quoted(options.value('tabs') ?? '')}`);
      return 1;
    }
    const everywhere = (options.has('all') || options.has('tabs')) && !options.has('first');
    return filterLines(process, options.operands, (line) => {
      let out = '';
      let column = 0;
      let blanks = '';
      let atStart = true;
      for (const character of line) {
        if ((character === ' ' || character === '\t') && (atStart || everywhere)) {
          const stop = next(column);
          column = character === '\t' ? stop : column + 1;
          blanks += character;
          if (column === stop) {
            out += blanks === ' ' ? ' ' : '\t';
            blanks = '';
          }
          continue;
        }
        out += blanks + character;
        blanks = '';
        atStart = false;
        column += displayWidth(character);
      }
      return `${out}${blanks}\n`;
    });
  });
