import { entryOf } from '../../kernel/records';
import { readFileIfThere } from '../../machine/files';
import type { World } from '../../world/world';

export function fileIn({ machines }: World, name: string, path: string): string | undefined {
  const machine = entryOf(machines, name);
  return machine && readFileIfThere(machine, path);
}

/** The lines of a file that an earlier world lacks, with their numbers from 1. */
export function linesAdded(before: World, after: World, machine: string, path: string) {
  const old = new Set(fileIn(before, machine, path)?.split('\n'));
  const lines = fileIn(after, machine, path)?.split('\n') ?? [];
  return lines.flatMap((text, at) => (old.has(text) || text.trim() === '' ? [] : { text, number: at + 1 }));
}
