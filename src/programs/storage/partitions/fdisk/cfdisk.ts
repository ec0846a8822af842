import { refuse } from '../../../kit/errors';
import { optionList } from '../../../kit/options';
import { formatSize, utilLinuxSize } from '../../../kit/size';
import { tableLines } from '../../../kit/table';
import { utilLinuxTool } from '../../storage-utils/util-linux';
import {
  bytesOf,
  type Entry,
  holds,
  informKernel,
  type Label,
  SECTOR,
  type Span,
  sectorsOf,
  wholeDisks,
} from '../label';
import { linuxType, TYPES } from '../types';
import {
  alignedEnd,
  changeType,
  createLabel,
  freeRegions,
  openDisk,
  readLabel,
  readSectors,
  shownId,
  usualEnd,
} from './editing';
import { cellsOf, columnsOf, extent } from './reports';
import { inverse, moved, Screen } from './screen';

const HINTS = {
  Bootable: 'Mark this partition as the one to boot from, or unmark it',
  Delete: 'Turn this partition into free space',
  Resize: 'Move the end of this partition',
  New: 'Make a partition in this gap',
  Quit: 'Leave; whatever you have not written is discarded',
  Type: 'Say what this partition is for, such as LVM or swap',
  Write: 'Apply your changes: until now, the disk is untouched',
};
type Button = keyof typeof HINTS;

/** cfdisk: the table with its free spaces, and a row of buttons. Each of those gives the message that follows it. */
class Editor {
  hasWritten = false;

  constructor(
    readonly label: Label,
    readonly screen: Screen,
  ) {}

  async run(): Promise<void> {
    const { label, screen } = this;
    let at = 0;
    let chosen: Button | undefined;
    let message = label.disk.isBusy ? 'Device is currently in use, repartitioning is probably a bad idea.' : '';
    for (;;) {
      const rows = [...label.entries, ...freeRegions(label), ...freeRegions(label, true)].sort(
        (a, b) => a.first - b.first,
      );
      at = Math.min(at, rows.length - 1);
      this.#show(rows, at);
      const actions = this.#actions(rows[at] ?? label.usable);
      const buttons = (Object.keys(HINTS) as Button[]).filter((button) => button === 'Quit' || button in actions);
      const current: Button = chosen && buttons.includes(chosen) ? chosen : actions.New ? 'New' : 'Quit';
      const drawn = (button: Button) => `[${button.padStart((button.length + 9) >> 1).padEnd(8)}]`;
      const bar = screen.centred(buttons.map(drawn).join('  ')).replace(drawn(current), inverse);
      const key = await screen.key([bar, '', screen.centred(message), screen.centred(HINTS[current])]);
      at = moved(at, key, rows.length);
      const step = Number(key === 'Right' || key === 'Tab') - Number(key === 'Left');
      chosen = step === 0 ? undefined : buttons.at((buttons.indexOf(current) + step) % buttons.length);
      const pressed =
        key === 'Enter'
          ? current
          : buttons.find((button) => button[0] === (button === 'Write' ? key : key.toUpperCase()));
      if (pressed === 'Quit') return;
      message = (pressed && (await actions[pressed]?.())) ?? '';
    }
  }

  #show(rows: readonly Span[], at: number): void {
    const { label, screen } = this;
    const between = label.scheme === 'gpt' ? '    ' : '  ';
    const [head, ...lines] = tableLines(
      { between },
      columnsOf(label),
      rows.map((row) => cellsOf(label, row)),
    );
    const titles = [
      `Disk: ${label.disk.path}`,
      `Size: ${extent(sectorsOf(label.disk))}`,
      `Label: ${label.scheme}, identifier: ${shownId(label)}`,
    ];
    screen.top = [
      ...titles.map((title) => screen.centred(title)),
      '',
      `\x1b[1m    ${head}\x1b[m`,
      ...screen.list(lines, at),
    ];
  }

  #actions(row: Span | Entry): Partial<Record<Button, () => Promise<string> | string>> {
    const Write = () => this.#write();
    if (!('number' in row)) return { New: () => this.#add(row), Write };
    const Bootable = () => {
      row.bootable = !row.bootable;
      return '';
    };
    const Delete = () => {
      this.label.remove(row);
      return `Partition ${row.number} has been deleted.`;
    };
    return {
      ...(this.label.scheme === 'dos' && { Bootable }),
      Delete,
      Resize: () => this.#resize(row),
      Type: () => this.#retype(row),
      Write,
    };
  }

  /** The last sector for a size that is asked for, or a message. */
  async #end(prompt: string, region: Span): Promise<number | string> {
    const all = formatSize(bytesOf(region), utilLinuxSize);
    const text = await this.screen.text(prompt, all, 'Examples: 500M, 2G, or 2048S to count in sectors.');
    if (text === undefined) return '';
    if (text === all) return usualEnd(this.label, region);
    const sectors = /^\d+$/.test(text) ? Math.floor(Number(text) / SECTOR) : readSectors(text.replace(/s$/i, ''));
    if (!sectors) return 'Failed to parse size.';
    const last = region.first + sectors - 1;
    if (last > region.last) return `Maximum size is ${bytesOf(region)} bytes.`;
    return /s$/i.test(text) ? last : alignedEnd(this.label, region, last);
  }

  async #add(region: Span): Promise<string> {
    const { label } = this;
    const number = label.extended && holds(label.extended, region.first) ? label.nextLogical() : label.freeNumbers()[0];
    if (number === undefined) return 'The maximum number of partitions has been created.';
    const last = await this.#end('Partition size: ', region);
    if (typeof last === 'string') return last;
    const kind =
      label.scheme === 'dos' && !label.extended
        ? await this.screen.choose('Partition type', ['primary', 'extended'], String)
        : 'primary';
    if (kind) label.add(number, { ...region, last }, kind === 'extended' ? '05' : linuxType(label.scheme));
    return '';
  }

  async #resize(entry: Entry): Promise<string> {
    const ends = this.label.ends(entry);
    const last = await this.#end('New size: ', { first: entry.first, last: ends.last });
    if (typeof last === 'string') return last;
    if (!holds(ends, last)) return `Failed to resize partition #${entry.number}.`;
    entry.last = last;
    return `Partition ${entry.number} resized.`;
  }

  async #retype(entry: Entry): Promise<string> {
    const types = TYPES[this.label.scheme];
    const type = await this.screen.choose(
      'Select partition type',
      types,
      ({ name }) => name,
      types.findIndex(({ id }) => id === entry.type),
    );
    return changeType(this.label, entry, type?.id)
      ? `Changed type of partition ${entry.number}.`
      : `The type of partition ${entry.number} is unchanged.`;
  }

  async #write(): Promise<string> {
    const answer = await this.screen.text(
      'Are you sure you want to write the partition table to disk? ',
      '',
      'Only the whole word "yes" changes the disk.',
    );
    if (answer?.toLowerCase() !== 'yes') return 'Did not write partition table to disk.';
    if (await this.label.write()) return 'Failed to write disklabel.';
    informKernel(this.label.disk);
    this.hasWritten = true;
    return 'The partition table has been altered.';
  }
}

export const cfdisk = utilLinuxTool(
  'cfdisk [options] <disk>',
  optionList('-z, --zero  begin with an empty table'),
  async (process, given) => {
    const disk = await openDisk(process, 'cfdisk', given.operands[0] ?? wholeDisks(process)[0] ?? '/dev/sda');
    const { tty, stdin, stdout } = process;
    if (!tty || !stdin.isTerminal) refuse('Error opening terminal: unknown.');
    const found = given.has('zero') ? undefined : await readLabel(disk, true);
    const screen = new Screen(process, tty);
    let editor: Editor | undefined;
    tty.setRaw(true);
    tty.setEcho(false);
    try {
      await stdout.write('\x1b[?1049h\x1b[?25l');
      const scheme = found?.scheme ?? (await screen.choose('Select label type', ['gpt', 'dos'] as const, String));
      editor = scheme && new Editor(found ?? createLabel(disk, scheme), screen);
      await editor?.run();
    } finally {
      tty.setRaw(false);
      tty.setEcho(true);
      await stdout.write('\x1b[?25h\x1b[?1049l');
    }
    if (editor?.hasWritten) await stdout.write('\nSyncing disks.\n');
  },
);
