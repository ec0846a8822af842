import { readFileIfThere } from '../../../machine/files';
import type { Machine } from '../../../world/machine';

export const FILE = '/etc/greetings';

/** Reads the greetings file: one name and its greeting per line. */
export function greetingsOf(machine: Machine): [name: string, words: string][] {
  const lines = (readFileIfThere(machine, FILE) ?? '').split('\n').filter((line) => line !== '');
  return lines.map((line) => [line.replace(/ .*/, ''), line.replace(/^\S+ ?/, '')]);
}
