/** The file in which multipathd keeps each map's key, with `reservation_key file`. */
import { recover } from '../../../kernel/expected-errors';
import { FileError, readFileIfThere, writeFile } from '../../../machine/files';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { MapDevice } from './maps';
import { digitsOf } from './reservation-key';

const KEY_FILE = '/etc/multipath/prkeys';
const KEY_DIGITS = 16;

export interface StoredKey {
  readonly digits: string;
  /** The registration outlasts the target's power cuts. The file marks this with a capital X. */
  readonly isPersistent: boolean;
}

const linesOf = (machine: Machine) => readFileIfThere(machine, KEY_FILE)?.match(/.+/g) ?? [];

const isAbout = (line: string, { backing }: MapDevice) => line.startsWith('0') && line.endsWith(` ${backing.wwid}`);

export function storedKey(machine: Machine, map: MapDevice): StoredKey | undefined {
  const [word = ''] = (linesOf(machine).find((line) => isAbout(line, map)) ?? '').split(' ');
  const digits = digitsOf(word);
  return digits === undefined ? undefined : { digits, isPersistent: word.startsWith('0X') };
}

/** Without a key, it forgets the map's. Gives whether the file could be written. */
export function storeKey(world: World, machine: Machine, map: MapDevice, key?: StoredKey): boolean {
  const lines = linesOf(machine).filter((line) => !isAbout(line, map));
  if (key) lines.push(`${key.isPersistent ? '0X' : '0x'}${key.digits.padStart(KEY_DIGITS, '0')} ${map.backing.wwid}`);

  return recover(FileError, false, () => {
    const text = lines.map((line) => `${line}\n`).join('');
    writeFile(machine, KEY_FILE, text, { time: world.epoch + world.now, mode: 0o600, makeParents: true });
    return true;
  });
}
