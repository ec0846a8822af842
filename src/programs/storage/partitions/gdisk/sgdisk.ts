import { notSimulated } from '../../../../kernel/support';
import { popt } from '../../../kit/dialects';
import { refuse } from '../../../kit/errors';
import { optionList } from '../../../kit/options';
import { program } from '../../../kit/program';
import { optionLines } from '../../../kit/usage';
import { newUuid } from '../../storage-utils/raw-device';
import { holds, Label } from '../label';
import { linuxType } from '../types';
import {
  defaultRegion,
  describeCodes,
  describeEntry,
  describeGpt,
  loadGpt,
  movedNote,
  openDisk,
  readCode,
  readSector,
  regionAt,
  rereadTable,
  saveGpt,
  verify,
  versionOf,
} from './gpt';

const OPTIONS = optionList(
  '-c, --change-name=partnum:name',
  '-d, --delete=partnum',
  '-e, --move-second-header',
  '-g, --mbrtogpt',
  '-G, --randomize-guids',
  '-i, --info=partnum',
  '-L, --list-types',
  '-n, --new=partnum:start:end',
  '-N, --largest-new=partnum',
  '-o, --clear',
  '-p, --print',
  '-P, --pretend',
  '-t, --typecode=partnum:hexcode',
  '-v, --verify',
  '-V, --version',
  '-Z, --zap-all, --zap',
  '-?, --help',
);
const USAGE = `Usage: sgdisk  [OPTION...] <device>\n${optionLines(OPTIONS)}`;

function fail(message: string): never {
  refuse(`${message}\nError encountered; not saving changes.`, 4);
}

async function add(label: Label, number: number, start = '', end = ''): Promise<void> {
  const usual = defaultRegion(label) ?? { first: 0, last: 0 };
  const first = readSector(start, usual, usual.first, usual.first);
  const region = regionAt(label, first);
  const last = readSector(end, region ?? usual, (region?.first ?? first) - 1, (region ?? usual).last);
  if (!region || !holds(region, last) || !label.freeNumbers().includes(number))
    fail(`Could not create partition ${number} from ${first || 0} to ${last || 0}`);
  if (region.first !== first) await label.disk.process.stdout.write(movedNote(first, region.first));
  label.add(number, { ...region, last }, linuxType('gpt'));
}

/** Options are carried out in their order, and written together. Partition 0 is the first free one, and then the one just made. */
export const sgdisk = program({ options: OPTIONS, dialect: popt, answers: { help: USAGE } }, async (process, given) => {
  const { stdout } = process;
  if (given.has('version')) return stdout.write(versionOf(process, 'sgdisk'));
  if (given.has('list-types')) return stdout.write(describeCodes());
  const disk = await openDisk(process, given.operands[0] ?? refuse(USAGE.trimEnd()), 2);
  let label = await loadGpt(disk);
  let latest = 0;
  let isChanged = false;
  for (const { key, value } of given.given) {
    const [digits, ...fields] = (value ?? '').split(':');
    const isNew = key === 'new' || key === 'largest-new';
    const number = Number(digits) || (isNew ? (label.freeNumbers()[0] ?? 0) : latest);
    const text = fields.join(':');
    const entry = label.entry(number);
    isChanged ||= !['print', 'info', 'verify', 'pretend'].includes(key);
    if (isNew) {
      await add(label, number, ...fields);
      latest = number;
    } else if (key === 'print') await stdout.write(describeGpt(label));
    else if (key === 'info') await stdout.write(describeEntry(entry, number));
    else if (key === 'verify') await stdout.write(verify(label));
    else if (key === 'clear') label = Label.create(disk, 'gpt');
    else if (key === 'move-second-header') label.usable.last += label.growth;
    else if (key === 'delete')
      label.remove(
        entry ?? fail(`Partition number ${number} out of range!\nError ${disk.isImage ? 25 : 0} deleting partition!`),
      );
    else if (key === 'change-name')
      (entry ?? fail(`Unable to set partition ${number}'s name to '${text}'!`)).name = text;
    else if (key === 'typecode') {
      const type = readCode(text);
      if (entry && !type && /^(83[01]\w|a5\w\w|bf\w\w|f[8b]\w\w|2700|420\d)$/i.test(text))
        fail(notSimulated(`The type code ${text}`));
      if (!entry || !type) fail(`Could not change partition ${number}'s type code to ${text}!`);
      entry.type = type;
    } else if (key === 'randomize-guids') {
      label.id = newUuid(process);
      for (const each of label.entries) each.uuid = newUuid(process);
    } else if (key === 'zap-all' && !given.has('pretend')) {
      if (await disk.write(null)) refuse(`Problem opening '${disk.path}' for writing! Program will now terminate.`, 4);
      await rereadTable(disk);
      await stdout.write(
        'GPT data structures destroyed! You may now partition the disk using fdisk or\nother utilities.\n',
      );
      label = Label.create(disk, 'gpt');
      isChanged = false;
    }
  }
  if (!isChanged || given.has('pretend')) return;
  if (Label.read(disk)?.scheme !== 'dos' || given.has('mbrtogpt')) return saveGpt(label);
  await stdout.write('Non-GPT disk; not saving changes. Use -g to override.\n');
  return 3;
});
