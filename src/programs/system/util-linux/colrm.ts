import type { Program } from '../../../shell/process';
import { withOptions } from '../../options';
import { filterLines } from '../coreutils/common';

/** colrm: lines without some of their columns. */
export const colrm: Program = (process) =>
  withOptions(process, [], async ({ operands: words }) => {
    const wrong = words.find((word) => !/^\d+$/.test(word));
    if (wrong !== undefined) {
      await process.stderr.write(`colrm: first argument: '${wrong}'\n`);
      return 1;
    }
    const [first = Number.POSITIVE_INFINITY, last = Number.POSITIVE_INFINITY] = words.map(Number);
    return filterLines(process, [], (line) => {
      const kept = [...line].filter((_, at) => at + 1 < first || at + 1 > last);
      return `${kept.join('')}\n`;
    });
  });
