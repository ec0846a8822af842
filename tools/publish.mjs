import { existsSync, renameSync, rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';

const RENAME_ATTEMPTS = 20;

/**
 * Gives a finished file or folder its name. If another run was faster, its result is the same and stays: Windows can't
 * replace what is being read. Nor can it rename what a virus scanner has open, hence the further attempts.
 */
export async function publish(unfinished, path) {
  for (let attempt = 1; !existsSync(path); attempt++) {
    try {
      renameSync(unfinished, path);
    } catch (error) {
      if (attempt === RENAME_ATTEMPTS) throw error;
      await setTimeout(attempt * 50);
    }
  }
  rmSync(unfinished, { recursive: true, force: true, maxRetries: 5 });
}
