import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { ROOT, sourcePath } from './graph.ts';

const ID = 'virtual:start-worlds';
const CACHE = join(ROOT, 'node_modules/.cache/quorate-worlds');
/** Everything that a start world can depend on. */
const INPUTS = ['src', 'content', 'labs', 'tools/build', 'package-lock.json'];
const NOT_INPUTS = /^src\/(pages|cli)\/|\.test\.ts$|\/examples\/|^tools\/build\/(?!make-worlds|labs)/;

/**
 * `virtual:start-worlds` gives the URL of a file that make-worlds.ts has written. The simulation is deterministic, so a
 * prebuilt world equals one made in the browser. The development server has none, and the browser makes them.
 * `inline`: as data URLs, for the page in one file.
 */
export function startWorlds({ inline = false } = {}): Plugin {
  let building = false;
  return {
    name: 'quorate-start-worlds',
    configResolved(config) {
      building = config.command === 'build';
    },
    resolveId: { filter: { id: new RegExp(`^${ID}$`) }, handler: () => `\0${ID}` },
    load: {
      filter: { id: new RegExp(`^\0${ID}$`) },
      async handler() {
        if (!building) return urlTable([]);
        if (inline) return urlTable([...(await makeWorlds())]);
        // The files lie beside the worker's chunks, and their names follow from a rule: the engine doesn't grow with the labs.
        return `export const prebuilt = (name) =>
          /^(common|bare|(lab|card)\\/[a-z0-9-]+)$/.test(name) ? 'world-' + name.replace('/', '-') + '-${stamp()}.json' : undefined;`;
      },
    },
  };
}

/** Adds the start worlds to the site. They are made in another process while the code is bundled. */
export function worldFiles(): Plugin {
  return {
    name: 'quorate-world-files',
    apply: 'build',
    buildStart() {
      // A failure is reported by generateBundle.
      makeWorlds().catch(() => {});
    },
    async generateBundle() {
      for (const [name, source] of await makeWorlds())
        this.emitFile({ type: 'asset', fileName: worldFile(name), source });
    },
  };
}

export const worldFile = (name: string): string => `assets/world-${name.replace('/', '-')}-${stamp()}.json`;

function urlTable(files: readonly (readonly [name: string, json: string])[]): string {
  const urls = files.map(([name, json]) => [
    name,
    `data:application/json;base64,${Buffer.from(json).toString('base64')}`,
  ]);
  return `const urls = new Map(${JSON.stringify(urls)});\nexport const prebuilt = (name) => urls.get(name);`;
}

let knownStamp: string | undefined;

/** A hash of the inputs rather than of the worlds, so that bundling need not wait for them. It is also the cache key. */
function stamp(): string {
  if (knownStamp) return knownStamp;
  const hash = createHash('sha1');
  const paths = INPUTS.map((input) => join(ROOT, input)).flatMap((input) =>
    statSync(input).isFile()
      ? input
      : readdirSync(input, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile())
          .map((entry) => join(entry.parentPath, entry.name)),
  );
  for (const path of paths.map(sourcePath).sort())
    if (!NOT_INPUTS.test(path)) hash.update(`${path}\0`).update(readFileSync(join(ROOT, path)));
  knownStamp = hash.digest('hex').slice(0, 8);
  return knownStamp;
}

let making: Promise<Map<string, string>> | undefined;

/** The JSON of each prebuilt file by its name. */
export function makeWorlds(): Promise<Map<string, string>> {
  making ??= (async () => {
    const file = join(CACHE, `${stamp()}.json`);
    if (!existsSync(file)) await fillCache(file);
    return new Map(JSON.parse(readFileSync(file, 'utf8')));
  })();
  return making;
}

/** Keeps only the latest worlds. Another build may be running, so the file appears whole or not at all. */
async function fillCache(file: string): Promise<void> {
  mkdirSync(CACHE, { recursive: true });
  const unfinished = `${file}.${process.pid}`;
  const args = ['tools/run.mjs', 'tools/build/make-worlds.ts', unfinished];
  const [status] = await once(spawn(process.execPath, args, { cwd: ROOT, stdio: ['ignore', 2, 2] }), 'exit');
  if (status !== 0) throw new Error('the start worlds could not be made');
  for (const name of readdirSync(CACHE))
    if (!name.startsWith(stamp()) && name.endsWith('.json')) rmSync(join(CACHE, name), { force: true });
  renameSync(unfinished, file);
}
