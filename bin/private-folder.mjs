import { lstatSync, mkdirSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** This user's folder among the system's temporary files. Throws if it can't be made, or if others could put code in it. */
export function privateFolder() {
  const user = process.getuid?.();
  const folder = join(realpathSync(tmpdir()), `quorate-${user ?? 0}`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const { uid, mode } = lstatSync(folder);
  // Windows has neither owners nor modes here, and a temporary folder for each user.
  if (user !== undefined && (uid !== user || (mode & 0o022) !== 0)) throw new Error(`others can write to ${folder}`);
  return folder;
}
