import type { Process } from '../../../shell/process';
import { devicePath } from '../../../storage/devices';
import { ACTIVITY_LOG_KIB, JUST_CREATED, KIB } from '../../../storage/drbd/metadata';
import { contentAt } from '../../../storage/io';
import type { Content } from '../../../world/medium';
import { refuse } from '../../kit/errors';
import { at } from '../storage-utils/access';
import { RawDevice } from '../storage-utils/raw-device';
import type { Plan } from './plans';
import { formatOf, metaFailure, openLower } from './steps';

type Lower = ReturnType<typeof openLower>;

const TRUNCATED = `
Device size would be truncated, which
would corrupt data and result in
'access beyond end of device' errors.
You need to either
   * use external meta data (recommended)
   * shrink that filesystem first
   * zero out the device (destroy the filesystem)
Operation refused.
`;

async function confirm({ stdin, stdout, stderr }: Process, question: string, isForced: boolean): Promise<void> {
  const how = isForced
    ? '*** confirmation forced via --force option ***\n'
    : stdin.isTerminal
      ? "[need to type 'yes' to confirm] "
      : 'stdin not a TTY, not waiting for confirmation\n';
  await stderr.write(`\n${question}\n${how}`);
  if (isForced || (stdin.isTerminal && (await stdin.readLine()) === 'yes')) return;
  await stdout.write('Operation cancelled.\n');
  refuse();
}

async function write(process: Process, { metaDevice, metaOffset }: Lower, content: Content | null): Promise<void> {
  const path = devicePath(metaDevice);
  const disk = await RawDevice.open(process, path, (reason) => `open(${path}) failed: ${reason}`, 20);
  const failure = await disk.write(content, metaOffset);
  if (failure) refuse(`pwrite(${path}) failed: ${failure}`, 10);
}

/** Refuses where the metadata would cut off the end of what lies on the device, and asks where it can't tell. */
async function checkData(
  process: Process,
  plan: Plan,
  { metaDevice, metaOffset, room }: Lower,
  isForced: boolean,
): Promise<void> {
  const content = contentAt(at(process, metaDevice));
  if (!content || content.kind === 'drbd') return;
  const say = (text: string) => process.stdout.write(`${text}\n`);
  if (metaOffset > 0)
    await say(`md_offset ${metaOffset}\nal_offset ${metaOffset - ACTIVITY_LOG_KIB * KIB}\nbm_offset ${room * KIB}`);
  if (metaOffset > 0 && 'signature' in content) {
    const used = (content.kind === 'filesystem' ? content.size : metaDevice.size) / KIB;
    const what =
      content.kind === 'filesystem'
        ? `${content.signature.type.replace(/ext\d/, 'ext3')} filesystem`
        : `${content.kind === 'swap' ? 'swap space' : 'LVM2 physical volume'} signature`;
    await say(
      `\nFound ${what}\n${String(used).padStart(12)} kB data area apparently used\n${String(room).padStart(12)} kB left usable by current configuration`,
    );
    if (used > room) metaFailure(process.machine, plan, 'create-md', TRUNCATED, 40);
    await say(
      '\nEven though it looks like this would place the new meta data into\nunused space, you still need to confirm, as this is only a guess.',
    );
  } else await say('\nFound some data\n\n ==> This might destroy existing data! <==');
  await confirm(process, 'Do you want to proceed?', isForced);
}

export async function createMetadata(process: Process, plan: Plan, isForced: boolean): Promise<void> {
  const { world, machine, stdout, stderr } = process;
  const lower = openLower(world, machine, plan, 'create-md');
  const path = devicePath(lower.metaDevice);
  if (lower.room <= 0)
    metaFailure(machine, plan, 'create-md', `${path} is only ${lower.device.size} bytes. That's not enough.`, 10);
  if (lower.meta) {
    const block = `flexible-size ${lower.metaOffset > 0 ? 'internal' : 'external'} meta data block`;
    await stderr.write(
      `You want me to create a ${formatOf(machine)} style ${block}.\nThere appears to be a ${formatOf(machine)} ${block}\nalready in place on ${path} at byte offset ${lower.metaOffset}\n`,
    );
    await confirm(process, 'Do you really want to overwrite the existing meta-data?', isForced);
  }
  await checkData(process, plan, lower, isForced);
  await stdout.write('initializing activity log\n');
  await stderr.write(`initializing bitmap (${lower.bitmap} KB) to all zero\n`);
  await write(process, lower, {
    kind: 'drbd',
    current: JUST_CREATED,
    history: [],
    state: 'Inconsistent',
    outOfSync: lower.room,
  });
  await stdout.write('Writing meta data...\nNew drbd meta data block successfully created.\n');
}

export async function wipeMetadata(process: Process, plan: Plan, isForced: boolean): Promise<void> {
  const lower = openLower(process.world, process.machine, plan, 'wipe-md');
  if (!lower.meta) return process.stderr.write('There appears to be no drbd meta data to wipe out?\n');
  await confirm(process, 'Do you really want to wipe out the DRBD meta data?', isForced);
  await write(process, lower, null);
  await process.stdout.write('Wiping meta data...\nDRBD meta data block successfully wiped out.\n');
}
