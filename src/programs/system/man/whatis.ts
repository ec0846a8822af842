import type { Process } from '../../../shell/process';
import { printMatches } from './manual';

/** Lists the pages that have exactly the given names. Also `man -f`. */
export async function whatis(process: Process, words: readonly string[] = process.argv.slice(1)): Promise<number> {
  if (words.length === 0) {
    await process.stderr.write('whatis what?\n');
    return 1;
  }
  return printMatches(process, words, ({ name }, word) => name === word);
}
