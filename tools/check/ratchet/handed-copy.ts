/** A release's list of stored work names that release's buttons. The copy presses today's, and expects the same. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';

export const handedCopyOf = (folder: string): string => join('node_modules/.cache/handed', basename(folder));

export function copyHanded(folder: string): void {
  const copy = handedCopyOf(folder);
  // File by file, so that the copy of a read-only folder can be written again.
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true }).filter((each) => each.isFile())) {
    const from = join(entry.parentPath, entry.name);
    const to = join(copy, relative(folder, from));
    mkdirSync(dirname(to), { recursive: true });
    writeFileSync(to, readFileSync(from));
  }
  const list = join(copy, 'handed.json');
  writeFileSync(list, readFileSync(list, 'utf8').replaceAll('^Strengths$', '^Your skills$'));
}
