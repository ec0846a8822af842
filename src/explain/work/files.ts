import { entryOf } from '../../kernel/records';
import { readFileIfThere } from '../../machine/files';
import type { World } from '../../world/world';

export function fileIn({ machines }: World, name: string, path: string): string | undefined {
  const machine = entryOf(machines, name);
  return machine && readFileIfThere(machine, path);
}
