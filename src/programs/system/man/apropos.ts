import type { Process } from '../../../shell/process';
import { printMatches } from './manual';

/** Lists the pages whose name or purpose contains one of the words. Also `man -k`. */
export async function apropos(process: Process, words: readonly string[] = process.argv.slice(1)): Promise<number> {
  if (words.length === 0) {
    await process.stderr.write('apropos what?\n');
    return 1;
  }
  return printMatches(process, words, ({ name, purpose }, word) =>
    [name, purpose.toLowerCase()].some((text) => text.includes(word.toLowerCase())),
  );
}
