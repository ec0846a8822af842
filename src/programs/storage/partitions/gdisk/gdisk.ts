import { entryOf } from '../../../../kernel/records';
import { notSimulated } from '../../../../kernel/support';
import { profileOf } from '../../../../machine/distribution/profile';
import type { Process } from '../../../../shell/process';
import { attempt, refuse } from '../../../kit/errors';
import { optionList } from '../../../kit/options';
import { program } from '../../../kit/program';
import { alignDown, type Entry, holds, Label, type Span } from '../label';
import { linuxType } from '../types';
import {
  codeOf,
  defaultRegion,
  describeCodes,
  describeEntry,
  describeGpt,
  GRAIN,
  loadGpt,
  movedNote,
  nameOf,
  openDisk,
  readCode,
  readSector,
  regionAt,
  saveGpt,
  verify,
  versionOf,
} from './gpt';

const MENU = `p\tshow the table with your changes so far
i\tshow one partition in detail
l\tshow the codes that t accepts
v\tlook for mistakes in the table
n\tmake a partition in a gap
d\ttake a partition out of the table
t\tsay what a partition is for, such as 8e00 for LVM
c\tlabel a partition
o\tdrop all partitions and start again
w\tapply your changes and leave: until now, the disk is untouched
q\tdiscard your changes and leave
?\tshow these keys
`;

async function ask(process: Process, prompt: string): Promise<string> {
  await process.stdout.write(prompt);
  return (await process.stdin.readLine())?.trim() ?? refuse('', 5);
}

/** gdisk at its prompt. */
class Editor {
  constructor(
    readonly process: Process,
    public label: Label,
  ) {}

  async run(): Promise<void> {
    const commands: Record<string, () => Promise<string | void> | string> = {
      '': () => '',
      c: () =>
        this.#with(async (entry) => {
          entry.name = await ask(this.process, 'Enter name: ');
        }),
      d: () => this.#with(async (entry) => this.label.remove(entry)),
      i: () => this.#with(async (entry) => describeEntry(entry, entry.number)),
      l: describeCodes,
      n: () => this.#add(),
      o: async () => {
        if (await this.#yes('This option deletes all partitions and creates a new protective MBR.\nProceed?'))
          this.label = Label.create(this.label.disk, 'gpt');
      },
      p: () => describeGpt(this.label),
      t: () => this.#with((entry) => this.#retype(entry)),
      v: () => verify(this.label),
    };
    for (;;) {
      const key = (await ask(this.process, '\nCommand (? for help): ')).charAt(0).toLowerCase();
      if (key === 'q' || (key === 'w' && (await this.#write()))) return;
      // In a script, the keys that follow were meant for another menu and could damage the table here.
      if (/[brsx]/.test(key) && !this.process.stdin.isTerminal) refuse(notSimulated(`The command ${key}`));
      if (/[brsx]/.test(key)) await this.#say(`${notSimulated(`The command ${key}`)}\n`);
      else if (key !== 'w') await this.#say((await (entryOf(commands, key)?.() ?? MENU)) ?? '');
    }
  }

  #say(text: string): Promise<void> {
    return this.process.stdout.write(text);
  }

  async #yes(question: string): Promise<boolean> {
    let answer = await ask(this.process, `${question} (Y/N): `);
    while (!/^[yn]/i.test(answer)) answer = await ask(this.process, 'Your option? (Y/N): ');
    return /^y/i.test(answer);
  }

  async #number(numbers: readonly number[], showsUsual: boolean): Promise<number> {
    const span = { first: Math.min(...numbers), last: Math.max(...numbers) };
    while (span.first < span.last) {
      const number = Number.parseInt(
        (await ask(
          this.process,
          `Partition number (${span.first}-${span.last}${showsUsual ? `, default ${span.first}` : ''}): `,
        )) || String(span.first),
        10,
      );
      if (holds(span, number)) return number;
      await this.#say('Value out of range\n');
    }
    await this.#say(`Using ${span.first}\n`);
    return span.first;
  }

  async #with(work: (entry: Entry) => Promise<string | void>): Promise<string | void> {
    if (this.label.entries.length === 0) return 'No partitions\n';
    const number = await this.#number(
      this.label.entries.map((entry) => entry.number),
      false,
    );
    const entry = this.label.entry(number);
    return entry ? work(entry) : describeEntry(entry, number);
  }

  async #sector(which: string, within: Span, from: number, usual: number): Promise<number> {
    for (;;) {
      const text = await ask(
        this.process,
        `${which} sector (${within.first}-${within.last}, default = ${usual}) or {+-}size{KMGTP}: `,
      );
      const sector = readSector(text, within, from, usual);
      if (holds(within, sector) && regionAt(this.label, sector)) return sector;
    }
  }

  async #add(): Promise<string> {
    const { label } = this;
    const usual = defaultRegion(label);
    if (!usual) return 'No free sectors available\n';
    if (label.freeNumbers().length === 0) return 'No table partition entries left\n';
    const number = await this.#number(label.freeNumbers(), true);
    if (label.entry(number)) return `partition ${number} is in use.\n`;
    const gaps = label.gaps();
    const asked = await this.#sector(
      'First',
      { first: (gaps[0] ?? usual).first, last: (gaps.at(-1) ?? usual).last },
      usual.first,
      usual.first,
    );
    const region = regionAt(label, asked) ?? usual;
    if (region.first !== asked)
      await this.#say(`${movedNote(asked, region.first)}Use 'l' on the experts' menu to adjust alignment\n`);
    const aligned = alignDown(region.last + 1, GRAIN) - 1;
    const last = await this.#sector(
      'Last',
      region,
      region.first - 1,
      profileOf(this.process.machine).gdisk.alignsPartitionEnd && holds(region, aligned) ? aligned : region.last,
    );
    return this.#retype(label.add(number, { ...region, last }, linuxType('gpt')));
  }

  async #retype(entry: Entry): Promise<string> {
    const [code, name] = [codeOf(entry.type), nameOf(entry.type)];
    await this.#say(`Current type is ${code} (${name})\n`);
    let text = '';
    while (!/^(0x)?[-\da-f]+$/i.test(text)) {
      if (/^l/i.test(text)) await this.#say(describeCodes());
      text = (await ask(this.process, `Hex code or GUID (L to show codes, Enter = ${code}): `)) || entry.type;
    }
    if (!readCode(text))
      await this.#say(
        `Exact type match not found for type code ${text.toUpperCase().padStart(4, '0')}; assigning type code for\n'Linux filesystem'\n`,
      );
    entry.type = readCode(text) ?? linuxType('gpt');
    if (entry.name === '' || entry.name === name) entry.name = nameOf(entry.type);
    return `Changed type of partition to '${nameOf(entry.type)}'\n`;
  }

  async #write(): Promise<boolean> {
    const { label } = this;
    if (
      label.growth > 0 &&
      (await this.#yes(
        'Warning! Secondary header is placed too early on the disk! Do you want to\ncorrect this problem?',
      ))
    )
      label.usable.last += label.growth;
    if (
      !(await this.#yes(
        '\nFinal checks complete. About to write GPT data. THIS WILL OVERWRITE EXISTING\nPARTITIONS!!\n\nDo you want to proceed?',
      ))
    ) {
      await this.#say('Aborting write of new partition table.\n');
      return false;
    }
    await this.#say(`OK; writing new GUID partition table (GPT) to ${label.disk.path}.\n`);
    return (await attempt(this.process, () => saveGpt(label))) === 0;
  }
}

export const gdisk = program(
  { options: optionList('-l'), usage: 'Usage: gdisk [-l] device_file\n' },
  async (process, given) => {
    await process.stdout.write(versionOf(process, 'gdisk'));
    const path = given.operands[0] ?? (await ask(process, 'Type device filename, or press <Enter> to exit: '));
    if (path === '') return;
    const disk = await openDisk(process, path, 1);
    const scheme = Label.read(disk)?.scheme;
    const mbr = scheme === 'gpt' ? 'protective' : scheme ? 'MBR only' : 'not present';
    const gpt = scheme === 'gpt' ? 'present\n\nFound valid GPT with protective MBR; using GPT.' : 'not present\n';
    await process.stdout.write(
      `Partition table scan:\n  MBR: ${mbr}\n  BSD: not present\n  APM: not present\n  GPT: ${gpt}\n`,
    );
    const label = await loadGpt(disk);
    await (given.has('l') ? process.stdout.write(describeGpt(label)) : new Editor(process, label).run());
  },
);
