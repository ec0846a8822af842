import type { Program } from '../../../shell/process';
import { swapAreas, swapOff } from '../../../storage/swap';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { badUsage } from './findmnt';
import { each } from './swap-targets';

export const swapoff: Program = (process) =>
  withOptions(process, optionList('-a, --all'), async (options) => {
    if (options.has('all'))
      return each(
        process,
        swapAreas(process.machine).map(({ path }) => path),
        swapOff,
      );
    return options.operands.length > 0 ? each(process, options.operands, swapOff) : badUsage(process, 'swapoff');
  });
