import { quoteSingle } from '../../../../shell/bash/quote';
import type { Process } from '../../../../shell/process';
import type { System } from '../../../../world/image';
import type { ParsedArgs } from '../../../kit/options';
import { absolute } from '../../../system/coreutils/common';
import { changeImage, checkReadable, contentsOf } from '../images';
import { connect } from '../libvirt/connect';
import { findDomain } from '../libvirt/domain';
import { LibvirtError, onFiles } from '../libvirt/errors';
import { isImageLocked } from '../locks';
import { Appliance } from './appliance';
import { CUSTOMIZE_OPTIONS, customize, type Step, stepsOf } from './customize';
import type { Progress } from './tool';

export const WHICH = [
  '-a, --add FILE  The image',
  '-d, --domain NAME  The domain whose disk is meant',
  '-c, --connect URI',
  '--format FORMAT',
];

async function openSystem(process: Process, given: ParsedArgs): Promise<{ path: string; system: System }> {
  const [file, domain] = [given.value('add'), given.value('domain')];
  if (!file === !domain)
    throw new LibvirtError('you must give either -a or -d options. Read the man page for further information.');
  const name =
    file ?? findDomain((await connect(process, given.value('connect'))).world, domain ?? '').disk?.path ?? '';
  const path = absolute(process, name);
  onFiles(name, () => checkReadable(process.machine, path, process.credentials));
  const { system } = contentsOf(process.world, process.machine, path);
  if (!system) throw new LibvirtError('no operating systems were found in the guest image');
  if (system.isDamaged)
    throw new LibvirtError(
      'mount exited with status 32: mount: /sysroot: mount(2) system call failed: Structure needs cleaning.',
    );
  return { path, system };
}

export async function change(
  process: Process,
  given: ParsedArgs,
  progress: Progress,
  first: readonly Step[],
  identity: Partial<System> = {},
): Promise<void> {
  if (given.operands.length > 0) throw new LibvirtError('extra parameter on the command line');
  const steps = [...first, ...stepsOf(process, given)];
  const { path, system } = await openSystem(process, given);
  const checkLock = () => {
    if (isImageLocked(process.world, process.machine, path))
      throw new LibvirtError(
        `libguestfs error: Failed to get "write" lock\nIs another process using the image [${path}]?`,
      );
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

export async function show(process: Process, given: ParsedArgs, command: string): Promise<void> {
  if (given.operands.length === 0) throw new LibvirtError('missing filenames on command line.');
  const appliance = new Appliance(process, (await openSystem(process, given)).system);
  await process.sleep(3000);
  const { status, stdout, stderr } = await appliance.run(`${command} -- ${given.operands.map(quoteSingle).join(' ')}`);
  await process.stdout.write(stdout);
  if (status !== 0) throw new LibvirtError(stderr.trim());
}

export const CHANGING = [...WHICH, '-n, --dry-run  Leave the image as it is', ...CUSTOMIZE_OPTIONS];
