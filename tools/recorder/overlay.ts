import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { system } from './processes';

/** Mounts a writable view of a root file system, whose changes go into `folder`. Returns its path. */
export function mountOverlay(name: string, root: string, folder: string): string {
  for (const part of ['upper', 'work', 'root']) mkdirSync(join(folder, part));
  const layers = `lowerdir=${root},upperdir=${folder}/upper,workdir=${folder}/work`;
  const path = join(folder, 'root');
  system('mount', ['-t', 'overlay', `ov-${name}`, '-o', layers, path]);
  return path;
}
