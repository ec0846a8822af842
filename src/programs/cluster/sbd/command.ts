import { notSimulated } from '../../../kernel/support';
import type { Process, Program } from '../../../shell/process';
import type { SbdDisk } from '../../../world/sbd';
import { exitWith, failWith } from '../../kit/errors';
import { letters, type ParsedArgs, UsageError } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { hasDevice, hasHeader, hasSlot, majorityOf, sbdAttempt } from './attempts';
import { createDisk, DEFAULT_TIMEOUTS, isReadable, MESSAGES, readDisk, SLOTS, slotOf, writeSlot } from './disk';
import { readConfig } from './settings';
import { LETTERS, USAGE } from './usage';
import { queryWatchdogs, testWatchdog } from './watchdog';

/** Ends the program with the line that all failures have. */
class SbdError extends Error {}

const OPTIONS = letters(LETTERS, { harmless: 'RWTv', unsimulated: 'npPZr' });
const NUMBERS = ['1', '2', '3', '4', '5', 'C', 'I', 's', 't', 'F', 'S'];
type Call = ParsedArgs<string>;

/** Looks at the devices one by one, and at the others too when one of them fails. */
async function each(devices: readonly string[], act: (device: string) => Promise<boolean>): Promise<number> {
  let ok = true;
  for (const device of devices) if (!(await act(device))) ok = false;
  if (!ok) throw new SbdError();
  return 0;
}

async function create(process: Process, call: Call, devices: readonly string[]): Promise<number> {
  const number = (letter: string, usual: number) => Number(call.value(letter) ?? usual);
  const { watchdog, allocate: slot, loop, msgwait } = DEFAULT_TIMEOUTS;
  const timeouts: SbdDisk['timeouts'] = {
    watchdog: number('1', watchdog),
    allocate: number('2', slot),
    loop: number('3', loop),
    msgwait: number('4', msgwait),
  };
  process.announce(sbdAttempt(devices, hasDevice));
  return each(devices, async (device) => {
    await process.stdout.write(`Initializing device ${device}\n`);
    if (!process.transact((world, machine) => createDisk(world, machine, device, timeouts))) return false;
    const { uuid } = readDisk(process.world, process.machine, device) as SbdDisk;
    await process.stdout.write(
      `Creating version 2.1 header on device 3 (uuid: ${uuid})\nInitializing ${SLOTS} slots on device 3\n` +
        `Device ${device} is initialized.\n` +
        'Did you check sbd service down on all nodes before? If not do so now and restart afterwards.\n',
    );
    return true;
  });
}

async function list(process: Process, devices: readonly string[]): Promise<number> {
  process.announce(sbdAttempt(devices, hasHeader));
  return each(devices, async (device) => {
    const disk = readDisk(process.world, process.machine, device);
    if (!disk) {
      const readable = isReadable(process.world, process.machine, device);
      await process.stderr.write(
        readable ? `== Slots on disk ${device} NOT dumped\n` : `== disk ${device} unreadable!\n`,
      );
      return false;
    }
    for (const [at, { node, message, from }] of disk.slots.entries())
      await process.stdout.write(`${at}\t${node}\t${message}\t${from}\n`);
    return true;
  });
}

async function dump(process: Process, devices: readonly string[]): Promise<number> {
  process.announce(sbdAttempt(devices, hasHeader));
  return each(devices, async (device) => {
    await process.stdout.write(`==Dumping header on disk ${device}\n`);
    const disk = readDisk(process.world, process.machine, device);
    if (!disk) {
      const readable = isReadable(process.world, process.machine, device);
      await process.stderr.write(
        readable ? `==Header on disk ${device} NOT dumped\n` : `== disk ${device} unreadable!\n`,
      );
      return false;
    }
    const { watchdog, allocate: slot, loop, msgwait } = disk.timeouts;
    const rows: [string, string | number][] = [
      ['Header version', '2.1'],
      ['UUID', disk.uuid],
      ['Number of slots', SLOTS],
      ['Sector size', 512],
      ['Timeout (watchdog)', watchdog],
      ['Timeout (allocate)', slot],
      ['Timeout (loop)', loop],
      ['Timeout (msgwait)', msgwait],
    ];
    await process.stdout.write(
      `${rows.map(([name, value]) => `${name.padEnd(18)} : ${value}\n`).join('')}==Header on disk ${device} is dumped\n`,
    );
    return true;
  });
}

async function allocateSlot(process: Process, devices: readonly string[], node: string | undefined): Promise<number> {
  process.announce(sbdAttempt(devices, hasHeader));
  return each(devices, async (device) => {
    await process.stdout.write(`Trying to allocate slot for ${node ?? '(null)'} on device ${device}.\n`);
    if (node === undefined) await process.stderr.write('slot_allocate(): No name specified.\n');
    const before = readDisk(process.world, process.machine, device);
    if (!before || node === undefined) return false;
    if (!slotOf(before, node)) {
      await process.stdout.write(`slot ${before.slots.length} is unused - trying to own\n`);
      if (!process.transact((world, machine) => writeSlot(world, machine, device, node))) return false;
      await process.sleep(1000 * before.timeouts.allocate);
    }
    await process.stdout.write(`Slot for ${node} has been allocated on ${device}.\n`);
    return true;
  });
}

/** A message counts as delivered when the target had the time to read it, or to be reset by its own watchdog. */
async function message(process: Process, devices: readonly string[], words: readonly string[]): Promise<number> {
  const [target, text = ''] = words;
  const node = target === 'LOCAL' ? process.machine.hostname : target;
  if (node === undefined || !MESSAGES.includes(text)) throw new SbdError();
  process.announce(sbdAttempt(devices, hasSlot(node), majorityOf(devices)));
  const reached = devices.filter((device) => {
    const disk = readDisk(process.world, process.machine, device);
    return (
      disk && slotOf(disk, node) && process.transact((world, machine) => writeSlot(world, machine, device, node, text))
    );
  });
  const waits = reached.map((device) => readDisk(process.world, process.machine, device)?.timeouts.msgwait ?? 0);
  if (text !== 'exit') await process.sleep(1000 * Math.max(0, ...waits));
  if (reached.length < majorityOf(devices)) throw new SbdError();
  return 0;
}

/** `sbd`: what is on the disks, and the watchdogs. */
export const sbd: Program = async (process) => {
  const usage = async (first = '') => {
    await process.stderr.write(`${first}${USAGE}`);
    return 1;
  };
  let call: Call;
  try {
    call = await readCommandLine(process, { options: OPTIONS, order: 'first', exitOnError: false });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return usage(`${process.argv[0]}: ${error.message}\n`);
  }
  for (const { key, value } of call.given)
    if (NUMBERS.includes(key) && !/^\d+$/.test(value ?? ''))
      return usage(`Invalid value "${value}" for option -${key}\n`);
  if (call.has('h')) return exitWith(process, USAGE);
  const [command, ...words] = call.operands;
  if (command === undefined) return usage('Not enough arguments.\n');
  const configured = readConfig(process.machine).get('SBD_DEVICE') ?? '';
  const devices = call.has('d')
    ? call.values('d').flatMap((each) => each.split(';'))
    : configured.split(/[;\s]+/).filter(Boolean);
  try {
    switch (command) {
      case 'create':
        return await create(process, call, devices);
      case 'list':
        return await list(process, devices);
      case 'dump':
        return await dump(process, devices);
      case 'allocate':
        return await allocateSlot(process, devices, words[0]);
      case 'message':
        return await message(process, devices, words);
      case 'query-watchdog':
        return await queryWatchdogs(process);
      case 'test-watchdog':
        return await testWatchdog(process, call.value('w'));
      case 'watch':
        return await failWith(process, `sbd: ${notSimulated('starting the daemon by hand', 'systemctl enable sbd')}`);
      default:
        return await usage();
    }
  } catch (error) {
    if (!(error instanceof SbdError)) throw error;
    return failWith(process, 'sbd failed; please check the logs.');
  }
};
