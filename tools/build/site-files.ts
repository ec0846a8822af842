import { join } from 'node:path';
import type { Rolldown } from 'vite';
import { listFolder } from '../folders.ts';
import { ChunkGraph, filesOf, ROOT } from './graph.ts';
import { NOTICES_FILE } from './notices/notices.ts';
import { worldFile } from './prebuilt-worlds.ts';
import type { WorkerBundle } from './workers.ts';
import { siteWorldFiles } from './world-names.ts';

/** Every file that the given entry modules can load, with the engine, the start worlds, the notices and `public/`. */
export function siteFiles(modules: readonly string[], bundle: Rolldown.OutputBundle, workers: WorkerBundle): string[] {
  const graph = new ChunkGraph(Object.values(bundle));
  const entries = modules.map((module) => graph.chunkOf(module));
  const bundled = [
    ...new Set([
      ...filesOf(graph.reach(entries, () => true)),
      ...filesOf(workers.graph.reach([workers.entry('worker')], () => true)),
      NOTICES_FILE,
      ...listFolder(join(ROOT, 'public')),
    ]),
  ].filter((file) => file in bundle || !file.startsWith('assets/'));
  return [...bundled, ...[...siteWorldFiles().keys()].map(worldFile)];
}
