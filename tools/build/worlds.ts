import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Plugin } from 'vite';
import { filesBelow, ROOT, sourcePath } from './graph.ts';
import { cards, worldNameOf } from './labs.ts';

const ID = 'virtual:start-worlds';
const CACHE = join(ROOT, 'node_modules/.cache/quorate-worlds');
/** With package-lock.json, everything that a start world can depend on. */
const INPUTS = ['src', 'content', 'labs', 'tools/build'];
const NOT_INPUTS =
  /^src\/(pages\/(?!shared\/markdown\/blocks)|cli\/|conformance\/)|\.test\.ts$|\/examples\/|^tools\/build\/(?!make-worlds|labs)/;

/** The clusters of the home page's demo, which a first visit must not wait for. */
export const DEMO_WORLDS = ['after-practice-trio', 'after-practice-unfenced', 'after-practice-pair'];

/** What a lab loads besides the engine. */
export interface LabNeeds {
  readonly world: string;
  readonly families: readonly string[];
}

export interface PrebuiltWorlds {
  /** The JSON of each file, by its name. */
  readonly files: Record<string, string>;
  readonly needs: Record<string, LabNeeds>;
}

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
        const labWorlds = cards('labs').map((lab) => [lab.id, worldNameOf(lab)] as const);
        const names = new Set(building ? ['common', 'bare', ...DEMO_WORLDS, ...labWorlds.map(([, name]) => name)] : []);
        const files = inline ? (await makeWorlds()).files : null;
        // The page in one file has nothing to download, and so no use for previews.
        if (building && !inline) for (const [lab] of labWorlds) names.add(`preview/${lab}`);
        // The files lie beside the worker's chunks.
        const url = files
          ? `new Map(${JSON.stringify([...names].map((name) => [name, dataUrl(files[name] as string)]))}).get(name)`
          : `${JSON.stringify(basename(worldFile('*')))}.replace('*', name.replace('/', '-'))`;
        return `const names = new Set(${JSON.stringify([...names])});
          export const prebuilt = (name) => (names.has(name) ? ${url} : undefined);
          export const labWorlds = new Map(${JSON.stringify(labWorlds)});`;
      },
    },
  };
}

/** Adds the start worlds and the labs' previews to the site. They are made in another process while the code is bundled. */
export function worldFiles(): Plugin {
  return {
    name: 'quorate-world-files',
    apply: 'build',
    // For src/pages/student/lab/built-text.ts.
    config: () => ({ define: { 'import.meta.env.LAB_PREVIEW_FILE': JSON.stringify(worldFile('preview/*')) } }),
    buildStart() {
      // A failure is reported by generateBundle.
      makeWorlds().catch(() => {});
    },
    async generateBundle() {
      for (const [name, source] of Object.entries((await makeWorlds()).files))
        this.emitFile({ type: 'asset', fileName: worldFile(name), source });
    },
  };
}

export const worldFile = (name: string): string => `assets/world-${name.replace('/', '-')}-${stamp()}.json`;

const dataUrl = (json: string) => `data:application/json;base64,${Buffer.from(json).toString('base64')}`;

let knownStamp: string | undefined;

/** A hash of the inputs rather than of the worlds, so that bundling need not wait for them. It is also the cache key. */
function stamp(): string {
  if (knownStamp) return knownStamp;
  const hash = createHash('sha1');
  for (const path of [...filesBelow(INPUTS).map(sourcePath).sort(), 'package-lock.json'])
    if (!NOT_INPUTS.test(path)) hash.update(`${path}\0`).update(readFileSync(join(ROOT, path)));
  knownStamp = hash.digest('hex').slice(0, 8);
  return knownStamp;
}

let making: Promise<PrebuiltWorlds> | undefined;

export function makeWorlds(): Promise<PrebuiltWorlds> {
  making ??= (async () => {
    const file = join(CACHE, `${stamp()}.json`);
    if (!existsSync(file)) await fillCache(file);
    return JSON.parse(readFileSync(file, 'utf8'));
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
