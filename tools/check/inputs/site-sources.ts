import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasSteps } from '../../../src/lab/steps/outline';
import { listFolder } from '../../folders';

/** Stands for the labs' titles and other summaries, which every page has. */
export const LAB_LIST = 'virtual:labs';
/** Stands for all of the pages' code, styles and markup. */
export const PAGES = 'virtual:pages';

/** The search loads the students' guides without the rest of the manual. */
const MANUAL_CHUNKS = ['Manual', 'student-guides'];
const EVERYTHING = [PAGES, 'labs/', 'docs/'];

/** `world-preview-lvm-1a2b3c4d.json` and `lvm-Dmd7LUVh.js` both give `lvm`. */
const subjectOf = (file: string) =>
  /(?:^|\/)(?:world-(?:lab|preview|steps)-)?([^/]+)-[\w-]{8}\.js(?:on)?$/.exec(file)?.[1];

/** A lab's start may be the end of another, and a lab with steps takes its exercises from others. */
function foldersOf(root: string, lab: string): string[] {
  if (hasSteps(readFileSync(join(root, 'labs', lab, 'lab.yaml'), 'utf8'))) return ['labs/'];

  const chain = new Set([lab]);

  // The loop also visits what it adds.
  for (const id of chain) {
    const earlier = /^after: *['"]?([\w-]+)/m.exec(readFileSync(join(root, 'labs', id, 'lab.yaml'), 'utf8'))?.[1];
    if (earlier) chain.add(earlier);
  }
  return [...chain].map((id) => `labs/${id}/`);
}

/**
 * The pages, labs and manual that went into the built files among `reads`. Those files can't be compared themselves,
 * because a changed chunk renames all chunks that lead to it.
 */
export function siteSources(root: string, reads: readonly string[]): string[] {
  const built = reads.filter((path) => /^dist(-\w+)?\//.test(path));
  if (built.length === 0) return [];

  const assets = join(root, 'dist/assets');
  const scripts = existsSync(assets) ? listFolder(assets).filter((name) => name.endsWith('.js')) : [];
  const chunks = new Set(scripts.map(subjectOf));
  const labs = listFolder(join(root, 'labs'));

  // If the build names its chunks differently one day, too much is repeated rather than too little.
  if (![...MANUAL_CHUNKS, ...labs].every((name) => chunks.has(name))) return EVERYTHING;
  if (built.some((path) => !path.startsWith('dist/') || path.endsWith('/'))) return EVERYTHING;

  const subjects = new Set(built.map(subjectOf));
  return [
    PAGES,
    LAB_LIST,
    ...(MANUAL_CHUNKS.some((name) => subjects.has(name)) ? ['docs/'] : []),
    ...labs.filter((id) => subjects.has(id)).flatMap((id) => foldersOf(root, id)),
  ];
}
