import type { Process } from '../../../../shell/process';
import { partitionName } from '../../../../storage/udev';
import { attempt, refuse } from '../../../kit/errors';
import { optionList, type ParsedArgs } from '../../../kit/options';
import type { RawDevice } from '../../storage-utils/raw-device';
import { utilLinuxTool } from '../../storage-utils/util-linux';
import { type Entry, GPT_SECTORS, type Label } from '../label';
import {
  changeType,
  createdEntry,
  createdLabel,
  createLabel,
  openDisk,
  readLabel,
  readType,
  save,
  shownType,
} from './editing';
import { Questions } from './questions';
import { describeAll, describeDisk, describeEntries, describeFree, identity, listDisks, verify } from './reports';
import { applyHeaders, applyWish, dump, dumpJson, readHeader, readWish } from './script';

const OPTIONS = optionList(
  '-d, --dump  the table as a script',
  '-J, --json  the table as JSON',
  '-l, --list  the tables of disks',
  '-F, --list-free  their free space',
  '-s, --show-size  their sizes in KiB',
  '-V, --verify  check tables',
  '--delete  delete the partitions that are named, or all',
  '--part-label  show or change the name of a partition',
  '--part-type  show or change its type',
  '-a, --append  add to the table that is there',
  '-f, --force  also on a disk in use',
  '-N, --partno=NUMBER  change this partition only',
  '-n, --no-act  write nothing',
  "--no-reread  don't check whether the disk is in use",
  '--no-tell-kernel',
  '-q, --quiet',
  '-X, --label=TYPE  gpt or dos',
);
type Call = ParsedArgs<(typeof OPTIONS)[number]['key'] | 'help' | 'version'>;

const sayer = (process: Process, given: Call) => async (text: string) => {
  if (!given.has('quiet')) await process.stdout.write(text);
};

async function write(label: Label, given: Call): Promise<void> {
  const say = sayer(label.disk.process, given);
  if (given.has('no-act')) return say('The partition table is unchanged (--no-act).\n');
  await say('\n');
  await save(label, 'sfdisk', (line) => say(`${line}\n`), !given.has('no-tell-kernel'));
}

async function checkUnused(disk: RawDevice, given: Call): Promise<void> {
  if (given.has('no-act') || given.has('no-reread')) return;
  await sayer(
    disk.process,
    given,
  )(`Checking that no-one is using this disk right now ... ${disk.isBusy ? 'FAILED' : 'OK'}\n\n`);
  if (!disk.isBusy) return;
  await disk.process.stderr.write(
    'This disk is currently in use - repartitioning is probably a bad idea.\nUmount all file systems, and swapoff all swap partitions on this disk.\nUse the --no-reread flag to suppress this check.\n\n',
  );
  if (!given.has('force')) refuse('sfdisk: Use the --force flag to overrule all checks.');
}

/** Makes a table from the lines of standard input. One bad line, and nothing is written; on a terminal it may be typed again. */
async function runScript(disk: RawDevice, old: Label | undefined, given: Call): Promise<number> {
  const { process } = disk;
  const say = sayer(process, given);
  const only = given.value('partno');
  const asked = given.value('label');
  if (asked !== undefined && !readHeader(`label: ${asked}`)) refuse(`sfdisk: unsupported label '${asked}'`);
  if (only && !old) refuse(`sfdisk: ${disk.path}: cannot modify partition ${only}: no partition table was found`);
  await checkUnused(disk, given);
  await say(`${describeDisk(disk, old)}${old ? `\nOld situation:\n${describeEntries(old)}` : ''}\n`);
  const headers = new Map<string, string>();
  let label = only || given.has('append') ? old : undefined;
  const begin = async () => {
    const made = createLabel(disk, (headers.get('label') ?? asked ?? old?.scheme) === 'gpt' ? 'gpt' : 'dos');
    applyHeaders(made, headers, { ...made.usable, first: GPT_SECTORS });
    if (made.scheme === 'dos') made.usable.first = 1;
    await say(`${createdLabel(made)}\n`);
    return made;
  };
  const next = () => Number(only ?? (label?.entries.at(-1)?.number ?? 0) + 1);
  const prompt = () => say(label ? `${partitionName(disk.path, next())}: ` : '>>> ');
  const show = async (shown = label ?? old) =>
    shown && say(`\nNew situation:\n${identity(shown)}${describeEntries(shown)}`);
  const leave = async (status: number) => {
    await say('Leaving.\n\n');
    return status;
  };
  let line: string | undefined;
  await prompt();
  for (let number = 1; ; number++) {
    line = (await process.stdin.readLine())?.trim();
    if (line === undefined || line === 'write' || line === 'quit') break;
    if (line === 'abort') return leave(0);
    if (line === '' || line.startsWith('#')) continue;
    const [header, wish] = [readHeader(line), readWish(line)];
    const status = await attempt(process, async () => {
      if (header) {
        headers.set(...header);
        return say('Script header accepted.\n');
      }
      if (!wish) refuse(`line ${number}: unsupported command`);
      if (!label) {
        label = await begin();
        await prompt();
      }
      const isNew = !label.entry(Number(only));
      const entry = applyWish(label, only ? { ...wish, number: only } : wish, next(), !isNew);
      if (isNew) await say(`${createdEntry(entry)}\n`);
    });
    if (status !== 0 && (only || !process.stdin.isTerminal)) {
      if (!wish) await show();
      return leave(status);
    }
    if (only && wish) break;
    await prompt();
  }
  if (line === undefined) await say('Done.\n');
  if (!label && headers.has('label')) label = await begin();
  await show();
  if (!label) return leave(0);
  if (
    process.stdin.isTerminal &&
    line !== 'write' &&
    !(await new Questions(process).yes('Do you want to write this to disk?'))
  )
    return leave(0);
  await write(label, given);
  return 0;
}

async function changeEntries(label: Label, given: Call): Promise<void> {
  const [path, ...words] = given.operands;
  const fail = (number: string, why: string) => refuse(`sfdisk: ${path}: partition ${number}: ${why}`);
  const entryOf = (number: string, why: string): Entry => label.entry(Number(number)) ?? fail(number, why);
  if (given.has('delete')) {
    for (const entry of words.length > 0 ? words.map((number) => entryOf(number, 'failed to delete')) : label.entries)
      label.remove(entry);
    return write(label, given);
  }
  const [number = refuse('sfdisk: no partition number specified'), value] = words;
  const entry = entryOf(number, 'partition is unused');
  const isType = given.has('part-type');
  if (!isType && label.scheme === 'dos')
    fail(number, `failed to ${value === undefined ? 'get' : 'set'} partition name`);
  if (value === undefined)
    return label.disk.process.stdout.write(`${isType ? shownType(entry).padStart(2) : entry.name}\n`);
  if (!isType) entry.name = value;
  else if (!changeType(label, entry, readType(label, value))) fail(number, 'failed to set partition type');
  return write(label, given);
}

export const sfdisk = utilLinuxTool(
  'sfdisk [options] <dev> [[-N] <part>]\n sfdisk [options] <command>',
  OPTIONS,
  async (process, given) => {
    const { operands } = given;
    if (given.has('list')) return listDisks(process, 'sfdisk', operands, describeAll);
    if (given.has('list-free'))
      return listDisks(process, 'sfdisk', operands, (_, label) => (label ? describeFree(label) : ''));
    if (given.has('verify'))
      return listDisks(process, 'sfdisk', operands, ({ path }, label) => `${path}:\n${label ? verify(label) : ''}`);
    if (given.has('show-size'))
      return listDisks(process, 'sfdisk', operands, ({ device }) => `${Math.floor(device.size / 1024)}\n`, '');
    const disk = await openDisk(process, 'sfdisk', operands[0] ?? refuse('sfdisk: no disk device specified'));
    const label = await readLabel(disk);
    const needed = () => label ?? refuse(`sfdisk: ${disk.path}: does not contain a recognized partition table`);
    if (given.has('json')) return process.stdout.write(dumpJson(needed()));
    if (given.has('dump')) return process.stdout.write(dump(needed()));
    if (given.has('delete') || given.has('part-type') || given.has('part-label')) return changeEntries(needed(), given);
    return runScript(disk, label, given);
  },
);
