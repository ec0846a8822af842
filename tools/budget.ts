import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

/**
 * Measures the built page: JavaScript that is needed before the first prompt, gzipped, on the page and with the engine's
 * worker. Fails when it is over budget.
 */
const KB = 1000;
const PAGE_MAX = 220 * KB;
const ALL_MAX = 420 * KB;

interface Chunk {
  file: string;
  imports?: string[];
  isEntry?: boolean;
}

const dist = process.argv[2] ?? 'dist';
const manifest = JSON.parse(readFileSync(join(dist, '.vite/manifest.json'), 'utf8')) as Record<string, Chunk>;

const size = (file: string): number => gzipSync(readFileSync(join(dist, file)), { level: 9 }).length;

/** A chunk and all that it imports statically. */
function withImports(key: string, found = new Set<string>()): Set<string> {
  const chunk = manifest[key];
  if (!chunk || found.has(chunk.file)) return found;
  found.add(chunk.file);
  for (const next of chunk.imports ?? []) withImports(next, found);
  return found;
}

/** Workers aren't in the manifest: their imports are read from their text. */
function workerFiles(file: string, found = new Set<string>()): Set<string> {
  if (found.has(file)) return found;
  found.add(file);
  const text = readFileSync(join(dist, file), 'utf8');
  for (const [, name] of text.matchAll(/(?:from|import)\s*["']\.\/([\w.-]+\.js)["']/g)) {
    workerFiles(join('assets', name ?? ''), found);
  }
  return found;
}

/** What index.html asks for at once; of the two languages the bigger one. */
const page = new Set(
  ['index.html', 'src/pages/student/main.tsx', 'src/pages/messages/ko.ts'].flatMap((key) => [...withImports(key)]),
);
/** The worker, and the engine that it loads at once. */
const engine = new Set<string>();
for (const wanted of [/^worker-.*\.js$/, /^engine-.*\.js$/]) {
  const name = readdirSync(join(dist, 'assets')).find((file) => wanted.test(file));
  if (!name) throw new Error(`no ${wanted} in ${dist}/assets`);
  workerFiles(join('assets', name), engine);
}

const sum = (files: Iterable<string>): number => [...files].reduce((total, file) => total + size(file), 0);
const figures = [
  { name: 'page', bytes: sum(page), max: PAGE_MAX, files: [...page] },
  { name: 'page and engine', bytes: sum(new Set([...page, ...engine])), max: ALL_MAX, files: [...engine] },
];
let over = false;
for (const { name, bytes, max, files } of figures) {
  over ||= bytes > max;
  console.log(`${bytes > max ? 'OVER' : 'ok  '} ${name}: ${(bytes / KB).toFixed(1)} kB gzip of ${max / KB} kB`);
  for (const file of files) console.log(`       ${(size(file) / KB).toFixed(1).padStart(7)} kB ${file}`);
}
process.exitCode = over ? 1 : 0;
