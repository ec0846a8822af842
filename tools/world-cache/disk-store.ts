import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { WorldStore } from '../../src/lab/worlds/store';
import type { World } from '../../src/world/world';
import { Sources } from './sources';

/** A world takes one or two megabytes. */
const WORLDS_KEPT = 400;

/**
 * Keeps the worlds that the project at `root` builds, under a hash of their recipe and of the sources that build them.
 * `loadedAt` is a time before which this process had read none of its code. If a source changes later, the code that
 * runs may not be what was hashed, and nothing is read or kept.
 */
export function diskStore(root: string, loadedAt: number): WorldStore {
  const folder = join(root, 'node_modules/.cache/quorate-built-worlds');
  const known = new Map<string, Sources | null>();
  const sourcesOf = (builder: string) => {
    if (!known.has(builder)) {
      const sources = new Sources(root, [`src/lab/worlds/${builder}.ts`, 'package-lock.json']);
      known.set(builder, sources.isChangedSince(loadedAt) ? null : sources);
    }
    return known.get(builder);
  };
  return async ({ builder, inputs }, build) => {
    const sources = process.env.QUORATE_WORLD_CACHE === 'off' ? null : sourcesOf(builder);
    if (!sources) return build();
    const key = createHash('sha1').update(JSON.stringify([process.version, sources.hash, inputs]));
    const file = join(folder, key.digest('hex'));
    const kept = unlessFileError(() => read(file));
    if (kept) return kept;
    const world = await build();
    if (!sources.isChangedSince(loadedAt)) unlessFileError(() => write(folder, file, world));
    return world;
  };
}

/** The folder may be read-only, and other processes remove its files. */
function unlessFileError<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) return undefined;
    throw error;
  }
}

function read(file: string): World {
  const world = deserialize(readFileSync(file));
  const now = new Date();
  utimesSync(file, now, now);
  return world;
}

/** Unlike JSON, V8's format keeps `undefined` and the parts that machines share. The file appears whole or not at all. */
function write(folder: string, file: string, world: World): void {
  mkdirSync(folder, { recursive: true });
  const unfinished = `${file}.${randomUUID()}`;
  writeFileSync(unfinished, serialize(world));
  renameSync(unfinished, file);
  const latestFirst = readdirSync(folder)
    .map((name) => ({ path: join(folder, name), used: statSync(join(folder, name)).mtimeMs }))
    .sort((a, b) => b.used - a.used);
  for (const { path } of latestFirst.slice(WORLDS_KEPT)) rmSync(path, { force: true });
}
