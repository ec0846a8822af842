import { attempt, refuse } from '../../../kit/errors';
import { verbLines, verbTable } from '../../../kit/verbs';
import { type Entry, GPT_SECTORS, grainOf, holds, Label, SECTOR, sectorsOf, wholeDisks } from '../label';
import { isExtended, linuxType, TYPES } from '../types';
import { type Dialogue, matching } from './dialogue';
import { mkpart } from './mkpart';
import { bootFlag, flagsOf, printDisk } from './print';
import { filesystemAt, openDisk, Session, type Settings } from './session';
import { showByte, UNITS } from './units';

export const VERSION = '3.5';

async function mklabel(session: Session): Promise<void> {
  const { dialogue, disk, path } = session;
  const kind =
    (await dialogue.choice('New disk label type?', ['gpt', 'msdos'])) ??
    (await dialogue.fail('Expecting a disk label type.'));
  if (session.inUse().length > 0) {
    const used = `Partition(s) on ${path} are being used.`;
    if (dialogue.isScript) await dialogue.fail(used);
    if ((await dialogue.warn(used, 'Ignore', 'Cancel')) !== 'Ignore') refuse();
  }
  if (sectorsOf(disk) < 2 * GPT_SECTORS)
    await dialogue.fail(
      `The device ${path} is so small that it cannot possibly store a file system or partition table.  Perhaps you selected the wrong device?`,
    );
  if (!dialogue.isScript && (Label.read(disk) || filesystemAt(disk, 0)))
    await dialogue.confirm(
      `The existing disk label on ${path} will be destroyed and all data on this disk will be lost. Do you want to continue?`,
    );
  await session.commit(Label.create(disk, kind === 'gpt' ? 'gpt' : 'dos'));
}

/** A command that changes one partition. */
const changing =
  (change: (session: Session, label: Label, entry: Entry) => Promise<void>) => async (session: Session) => {
    const label = await session.label();
    await change(session, label, await session.partition(label));
    await session.commit(label);
  };

async function confirmUnused(session: Session, { number }: Entry): Promise<void> {
  for (const path of session.inUse(number))
    await session.dialogue.confirm(`Partition ${path} is being used. Are you sure you want to continue?`);
}

const name = changing(async ({ dialogue }, label, entry) => {
  entry.name = (await dialogue.word('Partition name?', entry.name)) ?? refuse();
  if (label.scheme === 'dos') await dialogue.fail('msdos disk labels do not support partition name.');
});

const rm = changing(async (session, label, entry) => {
  await confirmUnused(session, entry);
  label.remove(entry);
});

const resizepart = changing(async (session, label, entry) => {
  const { dialogue } = session;
  await confirmUnused(session, entry);
  const present = session.show(entry.last * SECTOR);
  const typed = (await dialogue.word('End?', present)) ?? refuse();
  if (typed === present) return;
  const end = await session.location(typed, true);
  const ends = label.ends(entry);
  const last = Math.min(end.sector, ends.last);
  if (!holds(end, last) || !holds(ends, last)) await dialogue.fail("Can't have overlapping partitions.");
  if (last < entry.last)
    await dialogue.confirm('Shrinking a partition can cause data loss, are you sure you want to continue?');
  entry.last = last;
});

/** Most flags are types of partition, so that one takes another's place. */
const flagging = (asksState: boolean) =>
  changing(async ({ dialogue }, label, entry) => {
    const types = isExtended(entry) ? [] : TYPES[label.scheme].filter(({ flags }) => !flags.includes('lba'));
    const flag =
      (await dialogue.choice('Flag to Invert?', [bootFlag(label), ...types.flatMap(({ flags }) => flags)])) ?? refuse();
    const inverse = flagsOf(label, entry).includes(flag) ? 'off' : 'on';
    const state = asksState ? ((await dialogue.choice('New state?', ['on', 'off'], inverse)) ?? refuse()) : inverse;
    if (state !== inverse) return;
    if (flag === bootFlag(label)) {
      if (label.scheme === 'dos') for (const other of label.entries) other.bootable = false;
      entry.bootable = state === 'on';
    } else
      entry.type = types.find(({ flags }) => state === 'on' && flags.includes(flag))?.id ?? linuxType(label.scheme);
  });

async function alignCheck(session: Session): Promise<void> {
  const { dialogue, disk } = session;
  const label = await session.label();
  const kind = (await dialogue.choice('alignment type(min/opt)', ['optimal', 'minimal'], 'optimal')) ?? refuse();
  const { number, first } = await session.partition(label);
  const grain = kind === 'optimal' ? grainOf(disk) : 1;
  if (!dialogue.isScript)
    await session.say(`${number} ${first % grain === 0 ? 'aligned' : `not aligned: ${first}s % ${grain}s != 0s`}\n`);
  else if (first % grain !== 0) refuse();
}

export async function printAll(dialogue: Dialogue, settings: Settings): Promise<void> {
  const { process } = dialogue;
  for (const path of wholeDisks(process).sort()) {
    await attempt(process, async () => printDisk(new Session(await openDisk(process, path), dialogue, settings)));
    await process.stdout.write('\n');
  }
}

async function print(session: Session): Promise<void> {
  const { dialogue, settings, unit } = session;
  const what = /^(devices|free|list|all)$/.test(dialogue.words[0] ?? '') ? dialogue.words.shift() : undefined;
  if (what === 'list' || what === 'all') return printAll(dialogue, settings);
  if (what !== 'devices') return printDisk(session, what === 'free');
  for (const path of wholeDisks(dialogue.process)) {
    const disk = await openDisk(dialogue.process, path);
    await session.say(`${path} (${showByte(disk, disk.device.size, unit)})\n`);
  }
}

async function select(session: Session): Promise<void> {
  session.disk = await openDisk(
    session.disk.process,
    (await session.dialogue.word('New device?', session.path)) ?? refuse(),
  );
  session.intended.clear();
  await session.say(`Using ${session.path}\n`);
}

async function unit(session: Session): Promise<void> {
  session.unit = (await session.dialogue.choice('Unit?', UNITS, session.unit)) ?? refuse();
}

/** The lines of help for one command, or for all. */
export function commandLines(word = ''): string {
  const found = matching(word, Object.keys(commands));
  return verbLines(Object.fromEntries(Object.entries(commands).filter(([each]) => (found ?? each) === each)), 43);
}

export const commands = verbTable<(session: Session) => Promise<void>>({
  'align-check TYPE N  is N aligned (min or opt)?': alignCheck,
  'help [COMMAND]  these lines': (session) => session.say(commandLines(session.dialogue.words.shift())),
  'mklabel LABEL-TYPE  an empty table: gpt or msdos': mklabel,
  'mktable LABEL-TYPE': mklabel,
  'mkpart PART-TYPE [FS-TYPE] START END  a new partition': mkpart,
  'name NUMBER NAME  name a partition of a GPT': name,
  'print [devices|free|list,all]  show the table': print,
  'quit  leave': async ({ dialogue }) => {
    dialogue.hasEnded = true;
  },
  'resizepart NUMBER END  move the end of a partition': resizepart,
  'rm NUMBER  delete a partition': rm,
  'select DEVICE  go on with another disk': select,
  'set NUMBER FLAG STATE  turn lvm, boot, swap ... on or off': flagging(true),
  'toggle [NUMBER [FLAG]]  invert a flag': flagging(false),
  'unit UNIT  count in s, B, MB, MiB, % ...': unit,
  'version  which parted this is': (session) => session.say(`\nGNU Parted ${VERSION}\n\n`),
});
