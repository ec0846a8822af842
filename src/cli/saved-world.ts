import { readFileSync } from 'node:fs';
import { unpackWorld } from '../engine/persistence/world-file';
import { parseWorld } from '../simulation/saved-world';
import { validateWorld } from '../simulation/validation/validate-world';
import type { World } from '../world/world';
import { CliError } from './cli-error';

/** Reads what `run --save` or the page has saved. Throws CliError. */
export async function readSavedWorld(file: string): Promise<World> {
  try {
    const world = parseWorld(await unpackWorld(new Uint8Array(readFileSync(file))));
    validateWorld(world);
    return world;
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new CliError(`can't read ${file}: ${error.message}`);
  }
}
