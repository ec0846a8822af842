import { join } from 'node:path';
import type { Rolldown } from 'vite';
import { listFolder } from '../folders.ts';
import { ChunkGraph, filesOf, ROOT } from './graph.ts';
import { NOTICES_FILE } from './notices/notices.ts';
import type { WorkerBundle } from './workers.ts';
import { makeWorlds, worldFile } from './worlds.ts';

/** Every file that the given entry modules can load, with the engine, the start worlds, the notices and `public/`. */
export async function siteFiles(
  modules: readonly string[],
  bundle: Rolldown.OutputBundle,
  workers: WorkerBundle,
): Promise<string[]> {
  const graph = new ChunkGraph(Object.values(bundle));
  const entries = modules.map((module) => graph.chunkOf(module));
  return [
    ...new Set([
      ...filesOf(graph.reach(entries, () => true)),
      ...filesOf(workers.graph.reach([workers.entry('worker')], () => true)),
      ...Object.keys((await makeWorlds()).files).map(worldFile),
      NOTICES_FILE,
      ...listFolder(join(ROOT, 'public')),
    ]),
  ].filter((file) => file in bundle || !file.startsWith('assets/'));
}
