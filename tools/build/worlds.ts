import { existsSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Plugin } from 'vite';
import { publish } from '../publish.mjs';
import { cards, worldNameOf } from './labs.ts';
import { fileContent, hurry, isMade, made, madeFiles, worldFile } from './prebuilt-worlds.ts';
import { chapterWorlds, essentialFiles, type Job, siteWorldFiles } from './world-names.ts';

const ID = 'virtual:start-worlds';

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
        const files = building ? (inline ? essentialFiles() : siteWorldFiles()) : new Map<string, Job>();
        const inlined = inline && [...(await madeFiles(files))].map(([name, json]) => [name, dataUrl(json)]);
        // Their names hash every lab, which a test must not read without need. They lie beside the worker's chunks.
        const pattern = (name: string) => JSON.stringify(building ? basename(worldFile(name)) : '');
        const url = inlined
          ? `new Map(${JSON.stringify(inlined)}).get(name)`
          : `name.startsWith('steps/')
              ? ${pattern('steps/*')}.replace('*', name.replace('steps/', ''))
              : ${pattern('*')}.replace('*', name.replace('/', '-'))`;
        return `const names = new Set(${JSON.stringify([...files.keys()])});
          export const prebuilt = (name) => (names.has(name) ? ${url} : undefined);
          export const labWorlds = new Map(${JSON.stringify(labWorlds)});`;
      },
    },
  };
}

const dataUrl = (json: string) => `data:application/json;base64,${Buffer.from(json).toString('base64')}`;

/** Set by `npm start`, whose server makes the worlds that the home page, the first lab and the course's first step don't need. */
const isDeferring = Boolean(process.env.QUORATE_DEFER_WORLDS);
const FIRST_JOBS = ['common', 'bare', 'ready', 'lab/first-cluster', 'first/whole-course', 'figure/home'];

export const isDeferred = (job: Job): boolean => isDeferring && !FIRST_JOBS.includes(job) && !isMade(job);

let builtFiles: Promise<Map<string, string>> | undefined;

/** The files that the build itself writes. */
export function makeWorlds(): Promise<Map<string, string>> {
  builtFiles ??= madeFiles(new Map([...siteWorldFiles()].filter(([, job]) => !isDeferred(job))));
  return builtFiles;
}

/** Adds the start worlds and the labs' previews to the site. They are made in other processes while the code is bundled. */
export function worldFiles(): Plugin {
  return {
    name: 'quorate-world-files',
    apply: 'build',
    // For src/pages/student/world-file.ts.
    config: () => ({
      define: {
        'import.meta.env.WORLD_FILE': JSON.stringify(worldFile('*')),
        'import.meta.env.CHAPTER_WORLDS': JSON.stringify(Object.entries(chapterWorlds())),
      },
    }),
    buildStart() {
      // A failure is reported by generateBundle.
      makeWorlds().catch(() => {});
    },
    async generateBundle() {
      for (const [name, text] of await makeWorlds())
        this.emitFile({ type: 'asset', fileName: worldFile(name), source: fileContent(name, text) });
    },
  };
}

/** Writes the deferred files into a site that is being served. Returns what to await before answering a request. */
export function completeSite(folder: string): (url: string) => Promise<void> | undefined {
  const pending = new Map<string, { readonly job: Job; readonly written: Promise<void> }>();
  for (const [name, job] of isDeferring ? siteWorldFiles() : []) {
    const path = join(folder, worldFile(name));
    if (existsSync(path)) continue;
    const written = made(job).then(({ files }) => {
      writeFileSync(`${path}.new`, fileContent(name, files[name] as string));
      return publish(`${path}.new`, path);
    });
    pending.set(basename(path), { job, written });
  }
  if (pending.size > 0) {
    console.error('The other start worlds take some minutes to make. Until then, a lab may wait for its own.');
    Promise.all([...pending.values()].map(({ written }) => written)).then(
      () => console.error('All start worlds are made.'),
      (error: Error) => console.error(error.message),
    );
  }

  return (url) => {
    const { job, written } = pending.get(basename(url)) ?? {};
    if (job) hurry(job);
    // A file that couldn't be made is then not found.
    return written?.catch(() => {});
  };
}
