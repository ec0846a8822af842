import { peekInode } from '../../../machine/files';
import type { Program } from '../../../shell/process';
import { mountTable } from '../../../storage/mounts';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { badUsage, canonical } from './findmnt';

/** mountpoint: whether something is mounted at a directory. */
export const mountpoint: Program = (process) =>
  withOptions(process, optionList('-q, --quiet'), async (options) => {
    const [word, extra] = options.operands;
    if (word === undefined || extra !== undefined) return badUsage(process, 'mountpoint');
    const path = canonical(process, word);
    const isPoint = mountTable(process.machine).some(({ target }) => target === path);
    const isThere = peekInode(process.machine, path) !== undefined;
    if (!options.has('quiet')) {
      if (isThere) await process.stdout.write(`${word} is ${isPoint ? '' : 'not '}a mountpoint\n`);
      else await process.stderr.write(`mountpoint: ${word}: No such file or directory\n`);
    }
    return isPoint ? 0 : isThere ? 32 : 1;
  });
