import { entryOf } from '../../../../kernel/records';
import type { Process } from '../../../../shell/process';
import { devicePath, devicesOn, isMounted } from '../../../../storage/devices';
import { RawDevice } from '../../storage-utils/raw-device';
import { type Entry, informKernel, Label } from '../label';
import type { Dialogue } from './dialogue';
import { type Location, readLocation, showByte, type Unit } from './units';

export const openDisk = (process: Process, path: string): Promise<RawDevice> =>
  RawDevice.open(process, path, (reason, code) =>
    code === 'ENOENT' ? `Error: Could not stat device ${path} - ${reason}.` : `Error: Error opening ${path}: ${reason}`,
  );

export const realPathOf = ({ isImage, device }: RawDevice): string => (isImage ? device.name : devicePath(device));

export const stillInUse = (disk: RawDevice, numbers: readonly number[]): string =>
  `Partition(s) ${numbers.join(', ')} on ${realPathOf(disk)} have been written, but we have been unable to inform the kernel of the change, probably because it/they are in use.  As a result, the old partition(s) will remain in use.  You should reboot now before making further changes.`;

const FILESYSTEMS: Readonly<Record<string, string>> = {
  xfs: 'xfs',
  ext2: 'ext2',
  ext3: 'ext3',
  ext4: 'ext4',
  swap: 'linux-swap(v1)',
};

/** parted's name for what lies at a byte. It knows neither LVM nor GFS2. */
export function filesystemAt(disk: RawDevice, offset: number): string {
  const { type = '', version } = disk.signature(offset) ?? {};
  return type === 'vfat' ? (version === 'FAT32' ? 'fat32' : 'fat16') : (entryOf(FILESYSTEMS, type) ?? '');
}

export interface Settings {
  readonly format: 'table' | 'machine' | 'json';
  readonly alignment: string;
  readonly fixes: boolean;
}

/** parted at work on a disk. Each command is written at once. */
export class Session {
  unit: Unit = 'compact';
  hasWritten = false;
  /** The file systems that mkpart was told of, by first sector: shown until parted ends, though none was made. */
  readonly intended = new Map<number, string>();
  #knowsOfGrowth = false;

  constructor(
    public disk: RawDevice,
    readonly dialogue: Dialogue,
    readonly settings: Settings,
  ) {}

  get path(): string {
    return realPathOf(this.disk);
  }

  say(text: string): Promise<void> {
    return this.disk.process.stdout.write(text);
  }

  show(byte: number): string {
    return showByte(this.disk, byte, this.unit);
  }

  async label(): Promise<Label> {
    const label = Label.read(this.disk) ?? (await this.dialogue.fail(`${this.path}: unrecognised disk label`));
    if (label.growth < 0) await this.dialogue.fail(`end of file while reading ${this.path}`);
    if (label.entries.some(({ last }) => last > label.usable.last))
      await this.dialogue.fail("Can't have a partition outside the disk!");
    if (label.growth === 0 || this.#knowsOfGrowth) return label;
    this.#knowsOfGrowth = true;
    const answer = await this.dialogue.warn(
      `Not all of the space available to ${this.path} appears to be used, you can fix the GPT to use all of the space (an extra ${label.growth} blocks) or continue with the current setting? `,
      'Fix',
      'Ignore',
    );
    if (this.settings.fixes) await this.say('Fixing, due to --fix\n');
    else if (answer !== 'Fix') return label;
    label.usable.last += label.growth;
    await this.commit(label);
    return label;
  }

  async partition(label: Label): Promise<Entry> {
    const only = label.entries.length === 1 && this.dialogue.words.length === 0 ? label.entries[0] : undefined;
    if (only && !this.dialogue.isScript) return only;
    const word =
      (await this.dialogue.word('Partition number?')) ?? (await this.dialogue.fail('Expecting a partition number.'));
    return label.entry(Number(word)) ?? this.dialogue.fail("Partition doesn't exist.");
  }

  async location(text: string, isEnd: boolean): Promise<Location> {
    const found = readLocation(this.disk, this.path, text, this.unit, isEnd);
    return typeof found === 'string' ? this.dialogue.fail(found) : found;
  }

  /** The paths of the partitions that are mounted or swapped to; parted doesn't notice other users. */
  inUse(number?: number): string[] {
    const { process, device } = this.disk;
    return [device, ...devicesOn(process.machine, device.name)]
      .filter((each) => number === undefined || each.partition?.number === number)
      .filter((each) => isMounted(process.machine, each) || each.holder === 'swap')
      .map(devicePath);
  }

  async commit(label: Label): Promise<void> {
    const failure = await label.write();
    if (failure) await this.dialogue.fail(`${failure} during write on ${this.path}`);
    this.hasWritten ||= !this.disk.isImage;
    const busy = informKernel(this.disk);
    if (busy.length > 0) await this.dialogue.fail(stillInUse(this.disk, busy));
  }
}
