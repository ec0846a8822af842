import type { Process, Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';
import { printMatches } from './manual';

/** Lists the pages whose name or purpose contains one of the words. Also `man -k`. */
export async function searchPages(process: Process, words: readonly string[]): Promise<number> {
  if (words.length === 0) {
    await process.stderr.write('apropos what?\n');
    return 1;
  }
  return printMatches(process, words, ({ name, purpose }, word) =>
    [name, purpose.toLowerCase()].some((text) => text.includes(word.toLowerCase())),
  );
}

export const apropos: Program = (process) =>
  withOptions(
    process,
    optionList(
      harmless('-l, --long', '-r, --regex'),
      unsimulated('-e, --exact', '-a, --and', '-w, --wildcard', '-C, --config-file=FILE', '-s, --sections=LIST'),
    ),
    ({ operands }) => searchPages(process, operands),
  );
