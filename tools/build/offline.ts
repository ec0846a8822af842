import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { type Chunk, ChunkGraph, filesOf, sourcePath } from './graph.ts';
import { cards, worldNameOf } from './labs.ts';
import { made, worldFile } from './prebuilt-worlds.ts';
import { siteFiles } from './site-files.ts';
import type { WorkerBundle } from './workers.ts';
import { isDeferred } from './worlds.ts';

const STUDENT_PAGE = 'src/pages/student/boot.ts';

/** Writes the service worker, with the list of files that make the student's page work offline. */
export function offline(workers: () => Promise<WorkerBundle>): Plugin {
  return {
    name: 'quorate-offline',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const engine = await workers();
        const pages = new ChunkGraph(Object.values(bundle));
        const page = filesOf(pages.reach([pages.chunkOf(STUDENT_PAGE)], () => true));
        // A lab needs neither the manual's pictures nor the fonts, since the page can use the system's.
        const code = page.filter((file) => !/\.(woff2|png)$/.test(file));
        const needs = await Promise.all(
          cards('labs').map(async (lab) => {
            const job = `lab/${lab.id}`;
            const families = isDeferred(job) ? undefined : (await made(job)).families;
            return { id: lab.id, needed: new Set([...code, ...labFiles(engine, lab.id, worldNameOf(lab), families)]) };
          }),
        );
        const programs = new Set(filesOf(engine.graph.chunks.filter(familyOf)));
        const isSpare = (file: string) => programs.has(file) && !needs.some(({ needed }) => needed.has(file));
        // Programs that no lab uses, such as git and Python, must work offline too, but nothing waits behind them.
        const files = siteFiles([STUDENT_PAGE], bundle, engine).sort((a, b) => Number(isSpare(a)) - Number(isSpare(b)));
        const labs = needs.map(({ id, needed }) => [id, files.map((file) => Number(needed.has(file))).join('')]);

        const hash = createHash('sha1').update(files.join('\n'));
        for (const file of Object.values(bundle))
          if (file.type === 'asset' && !file.fileName.startsWith('assets/')) hash.update(file.source);
        const build = { version: hash.digest('hex').slice(0, 12), files, labs: Object.fromEntries(labs) };
        const source = readFileSync(join(import.meta.dirname, 'service-worker.js'), 'utf8');
        this.emitFile({
          type: 'asset',
          fileName: 'service-worker.js',
          source: `const BUILD = ${JSON.stringify(build)};\n${source}`,
        });
      },
    },
  };
}

const moduleOf = ({ facadeModuleId, moduleIds }: Chunk) => facadeModuleId ?? moduleIds.at(-1) ?? '';
const familyOf = (chunk: Chunk) => /^src\/programs\/[^/]+\/([^/]+)\//.exec(sourcePath(moduleOf(chunk)))?.[1];

/** The engine, a lab's own files and start world, and the families of programs that the lab uses, or else all. */
function labFiles({ graph, entry }: WorkerBundle, lab: string, world: string, families?: readonly string[]): string[] {
  const isNeeded = (chunk: Chunk) => {
    const id = moduleOf(chunk);
    if (id.startsWith('\0virtual:lab/')) return id === `\0virtual:lab/${lab}`;
    const family = familyOf(chunk);
    // Manual pages, course chapters and large libraries such as SQLite can wait.
    return family ? (families?.includes(family) ?? true) : !/^(content|node_modules)\//.test(sourcePath(id));
  };
  return [...filesOf(graph.reach([entry('worker')], isNeeded)), ...['common', world, `preview/${lab}`].map(worldFile)];
}
