import type { Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';
import { hostnameOptions } from './domain-options';

export const dnsdomainname: Program = (process) =>
  withOptions(
    process,
    optionList(harmless('-v, --verbose', '-d, --domain'), unsimulated('-y, --yp, --nis'), hostnameOptions),
    async () => {
      const { hostname } = process.machine;
      const at = hostname.indexOf('.');
      if (at >= 0) await process.stdout.write(`${hostname.slice(at + 1)}\n`);
      return 0;
    },
  );
