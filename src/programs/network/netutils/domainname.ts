import type { Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';
import { hostnameOptions } from './domain-options';

export const domainname: Program = (process) =>
  withOptions(
    process,
    optionList(harmless('-v, --verbose', '-y, --yp, --nis'), unsimulated('-d, --domain'), hostnameOptions),
    async () => {
      await process.stdout.write('(none)\n');
      return 0;
    },
  );
