import { readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { listFiles } from '../folders.ts';
import { importsOf } from '../world-cache/sources.ts';

/** Whatever imports this runs whole machines, and first has to load the simulator and build a start world. */
const SIMULATION = join('src', 'simulation', 'simulation.ts');
const REPETITIONS = join('src', 'kernel', 'test-runs.ts');
const TEST = /(?<!\.isolated|\.component|\.release)\.test\.tsx?$/;

function importersByFile(): Map<string, string[]> {
  const files = ['src', 'tools', 'test'].flatMap((folder) =>
    listFiles(folder).flatMap((path) => (/\.tsx?$/.test(path) ? join(folder, path) : [])),
  );
  const texts = new Map(files.map((file) => [file, readFileSync(file, 'latin1')]));

  const importers = new Map(files.map((file) => [file, [] as string[]]));
  for (const [file, text] of texts)
    for (const imported of importsOf(dirname(file), text, texts)) importers.get(imported)?.push(file);

  return importers;
}

/** A file, and those that import it directly or not. */
function dependentsOf(module: string, importers: ReadonlyMap<string, readonly string[]>): Set<string> {
  if (!importers.has(module)) throw new Error(`${module} has moved`);

  // The loop also visits what it adds.
  const dependents = new Set([module]);
  for (const file of dependents) for (const importer of importers.get(file) ?? []) dependents.add(importer);

  return dependents;
}

/** The test files that need no simulated machines. */
export function unitTestFiles(): string[] {
  const importers = importersByFile();
  const simulating = dependentsOf(SIMULATION, importers);

  return [...importers.keys()]
    .filter((file) => TEST.test(file) && !simulating.has(file))
    .map((file) => file.replaceAll(sep, '/'))
    .filter((file) => !file.startsWith('test/'));
}

/** The test files of which CI may leave some tests out. */
export const filesWithRepetitions = (): string[] =>
  [...dependentsOf(REPETITIONS, importersByFile())]
    .filter((file) => /(?<!\.release)\.test\.tsx?$/.test(file))
    .map((file) => file.replaceAll(sep, '/'))
    .sort();
