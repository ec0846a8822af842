import type { Process, Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';
import { printMatches } from './manual';

/** Lists the pages that have exactly the given names. Also `man -f`. */
export async function describePages(process: Process, words: readonly string[]): Promise<number> {
  if (words.length === 0) {
    await process.stderr.write('whatis what?\n');
    return 1;
  }
  return printMatches(process, words, ({ name }, word) => name === word);
}

export const whatis: Program = (process) =>
  withOptions(
    process,
    optionList(
      harmless('-l, --long'),
      unsimulated('-r, --regex', '-w, --wildcard', '-C, --config-file=FILE', '-s, --sections=LIST'),
    ),
    ({ operands }) => describePages(process, operands),
  );
