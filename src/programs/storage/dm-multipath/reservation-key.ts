import type { Machine } from '../../../world/machine';
import type { BlockDevice } from '../../../world/storage';
import { Config } from './config';
import { pathsOf } from './maps';

export const digitsOf = (text: string) => /^(?:0x)?0*([\da-f]{1,16})$/.exec(text.toLowerCase())?.[1];

/** A map's `reservation_key`: hexadecimal digits, `file`, or `0` if there is none. */
export function configuredKey(machine: Machine, map: BlockDevice): string {
  const path = pathsOf(machine).find(({ name }) => map.below.includes(name));
  const setting = (path && new Config(machine).value(path, 'reservation_key')) ?? '0';
  return setting === 'file' ? setting : (digitsOf(setting.replace(/:aptpl$/, '')) ?? '0');
}

/** Whether mpathpersist sends a command with these keys. */
export const allowsKeys = (configured: string, keys: readonly string[]): boolean =>
  configured === 'file' || (configured !== '0' && keys.includes(configured));
