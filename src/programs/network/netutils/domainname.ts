import type { Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';

export const domainname: Program = (process) =>
  withOptions(
    process,
    optionList(
      harmless('-v, --verbose', '-y, --yp, --nis'),
      unsimulated(
        '-d, --domain',
        '-a, --alias',
        '-A, --all-fqdns',
        '-b, --boot',
        '-f, --fqdn, --long',
        '-F, --file=FILE',
        '-i, --ip-address',
        '-I, --all-ip-addresses',
        '-s, --short',
        '-V, --version',
        '-h',
      ),
    ),
    async () => {
      await process.stdout.write('(none)\n');
      return 0;
    },
  );
