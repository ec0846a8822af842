import type { Program } from '../../../shell/process';
import { optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';

/** `systemd-detect-virt` */
export const detectVirtualization: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-q, --quiet',
      '-c, --container',
      '-v, --vm',
      unsimulated('-r, --chroot', '--private-users', '--list', '--version', '-h'),
    ),
    async (given) => {
      const { virtualization } = process.machine;
      const isOtherKind = given.has(virtualization === 'kvm' ? 'container' : 'vm');
      const kind = isOtherKind ? 'none' : { kvm: 'kvm', container: 'systemd-nspawn', none: 'none' }[virtualization];
      if (!given.has('quiet')) await process.stdout.write(`${kind}\n`);
      return kind === 'none' ? 1 : 0;
    },
  );
