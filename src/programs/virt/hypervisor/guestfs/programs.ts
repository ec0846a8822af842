import { randomHex } from '../../../../kernel/random';
import { isLocked } from '../../../../machine/domain';
import type { Process, Program } from '../../../../shell/process';
import type { System } from '../../../../world/image';
import type { Given } from '../../../kit/options';
import { absolute } from '../../../system/coreutils/common';
import { changeImage, contentsOf } from '../images';
import { connect } from '../libvirt/connect';
import { findDomain } from '../libvirt/domain';
import { Failure, onFiles } from '../libvirt/failure';
import { Appliance } from './appliance';
import { CUSTOMIZE_OPTIONS, customize, hostFile, quoted, type Step, stepsOf } from './customize';
import { guestfsTool, type Progress } from './tool';

const WHICH = [
  '-a, --add FILE  The image',
  '-d, --domain NAME  The domain whose disk is meant',
  '-c, --connect URI',
  '--format FORMAT',
];

async function openSystem(process: Process, given: Given): Promise<{ path: string; system: System }> {
  const [file, domain] = [given.value('add'), given.value('domain')];
  if (!file === !domain)
    throw new Failure('you must give either -a or -d options. Read the man page for further information.');
  const name =
    file ?? findDomain((await connect(process, given.value('connect'))).world, domain ?? '').disk?.path ?? '';
  hostFile(process, name);
  const path = absolute(process, name);
  const { system } = contentsOf(process.world, process.machine, path);
  if (!system) throw new Failure('no operating systems were found in the guest image');
  return { path, system };
}

async function change(
  process: Process,
  given: Given,
  progress: Progress,
  first: readonly Step[],
  identity: Partial<System> = {},
): Promise<void> {
  if (given.operands.length > 0) throw new Failure('extra parameter on the command line');
  const steps = [...first, ...stepsOf(process, given)];
  const { path, system } = await openSystem(process, given);
  const checkLock = () => {
    if (isLocked(process.world, path))
      throw new Failure(`libguestfs error: Failed to get "write" lock\nIs another process using the image [${path}]?`);
  };
  checkLock();
  await progress('Examining the guest ...', 4200);
  await progress('Setting a random seed');
  const changed = await customize(process, { ...system, ...identity }, steps, progress);
  await progress('Finishing off', 300);
  checkLock();
  if (!given.has('dry-run'))
    onFiles(path, () =>
      process.transact((world, host) => changeImage(world, host, path, { system: changed }, process.credentials)),
    );
}

/** Takes from a system what makes it one machine among its copies. */
function sysprep(process: Process, given: Given, progress: Progress): Promise<void> {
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
  if (unknown !== undefined) throw new Failure(`--operations: ‘${unknown}’ is not a known operation`);
  const chosen = new Map([...operations].filter(([name]) => asked.includes(name) && !asked.includes(`-${name}`)));
  return change(
    process,
    given,
    progress,
    [...chosen].map(([name, command]) => [`Performing "${name}" ...`, command]),
    chosen.has('machine-id') ? { machineId } : {},
  );
}

async function show(process: Process, given: Given, command: string): Promise<void> {
  if (given.operands.length === 0) throw new Failure('missing filenames on command line.');
  const appliance = new Appliance(process, (await openSystem(process, given)).system);
  await process.sleep(3000);
  const { status, stdout, stderr } = await appliance.run(`${command} -- ${given.operands.map(quoted).join(' ')}`);
  await process.stdout.write(stdout);
  if (status !== 0) throw new Failure(stderr.trim());
}

const CHANGING = [...WHICH, '-n, --dry-run  Leave the image as it is', ...CUSTOMIZE_OPTIONS];

/** The tools for a system that lies in an image. */
export const programs: Readonly<Record<string, Program>> = {
  'virt-customize': guestfsTool(
    'virt-customize [--options] -d domname | -a disk.img',
    CHANGING,
    (process, given, progress) => change(process, given, progress, []),
  ),
  'virt-sysprep': guestfsTool(
    'virt-sysprep [--options] -d domname | -a disk.img',
    [...CHANGING, '--operations, --enable LIST  Only these; -NAME leaves one out', '--list-operations  Show them'],
    sysprep,
  ),
  'virt-cat': guestfsTool('virt-cat -d domname | -a disk.img file [file ...]', WHICH, (process, given) =>
    show(process, given, 'cat'),
  ),
  'virt-ls': guestfsTool(
    'virt-ls -d domname | -a disk.img dir [dir ...]',
    [...WHICH, '-l, --long  With modes and sizes'],
    (process, given) => show(process, given, given.has('long') ? 'ls -la' : 'ls -A'),
  ),
};
