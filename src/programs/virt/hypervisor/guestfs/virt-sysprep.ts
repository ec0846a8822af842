import { randomHex } from '../../../../kernel/random';
import type { Process, Program } from '../../../../shell/process';
import type { ParsedArgs } from '../../../kit/options';
import { LibvirtError } from '../libvirt/errors';
import { CHANGING, change } from './guest-system';
import { guestfsTool, type Progress } from './tool';

/** Takes from a system what makes it one machine among its copies. */
function sysprep(process: Process, given: ParsedArgs, progress: Progress): Promise<void> {
  const machineId = process.transact((world) => randomHex(world, 32));
  const operations = new Map([
    ['bash-history', 'rm -f /root/.bash_history /home/*/.bash_history'],
    ['logfiles', 'find /var/log -type f -delete'],
    ['machine-id', `echo ${machineId} > /etc/machine-id`],
    ['ssh-hostkeys', 'rm -f /etc/ssh/*_host_*'],
    ['ssh-userdir', 'rm -rf /root/.ssh /home/*/.ssh'],
    ['tmp-files', 'rm -rf /tmp/* /var/tmp/*'],
  ]);
  if (given.has('list-operations'))
    return process.stdout.write([...operations.keys()].map((name) => `${name} *\n`).join(''));
  const asked = (given.value('operations') ?? 'defaults')
    .split(',')
    .flatMap((name) => (name === 'defaults' || name === 'all' ? [...operations.keys()] : name));
  const unknown = asked.find((name) => !operations.has(name.replace(/^-/, '')));
  if (unknown !== undefined) throw new LibvirtError(`--operations: ‘${unknown}’ is not a known operation`);
  const chosen = new Map([...operations].filter(([name]) => asked.includes(name) && !asked.includes(`-${name}`)));
  return change(
    process,
    given,
    progress,
    [...chosen].map(([name, command]) => [`Performing "${name}" ...`, command]),
    chosen.has('machine-id') ? { machineId } : {},
  );
}

export const virtSysprep: Program = guestfsTool(
  'virt-sysprep [--options] -d domname | -a disk.img',
  [...CHANGING, '--operations, --enable LIST  Only these; -NAME leaves one out', '--list-operations  Show them'],
  sysprep,
);
