import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { partsOf } from '../../src/lab/steps/outline.ts';
import { CHAPTERS } from '../../src/lab/worlds/chapters.ts';
import { listFolder } from '../folders.ts';
import { ROOT } from './graph.ts';
import { cards, steppedLabs, worldNameOf } from './labs.ts';

/** Clusters with customers, which other sites embed by name. */
const SHOP_WORLDS = ['after-shop-unfenced', 'after-shop'];

/**
 * What the builder is asked for at once: `common`, a named world, the recording `figure/home`, a course's start `first/ID`, its checkpoints `steps/ID`, or
 * `lab/ID` for all of a lab's files, which are `lab/ID` and `preview/ID`. Any other job makes one file of its own name.
 */
export type Job = string;

/** The job that makes each file of the page in one file, which must stay small. */
export function essentialFiles(): Map<string, Job> {
  const named = ['common', 'bare', 'after-practice-trio', 'figure/home'];
  const labWorlds = cards('labs').map(worldNameOf);
  return new Map([...named, ...labWorlds].map((name) => [name, name]));
}

/** The same for the site, which also has the labs' previews and every cluster that a link opens. */
export function siteWorldFiles(): Map<string, Job> {
  const previews = cards('labs').map(({ id }) => [`preview/${id}`, `lab/${id}`] as const);
  const courses = steppedLabs('labs');
  const starts = courses.map((lab) => [`lab/${partsOf(lab)[0]?.id}`, `first/${lab.id}`] as const);
  // Checkpoints take longest, and a job that has begun lets no other go first.
  const others = [...linkedWorlds(), ...courses.map(({ id }) => `steps/${id}`)];
  return new Map([...essentialFiles(), ...starts, ...previews, ...others.map((name) => [name, name] as const)]);
}

const folder = (name: string) => join(ROOT, 'content/course', name);

/** The world that each chapter's commands expect, by the chapter's id. */
export function chapterWorlds(): Record<string, string> {
  const entries = listFolder(folder('chapters')).flatMap((name) => {
    const after = /^after: (\S+)/m.exec(readFileSync(join(folder('chapters'), name), 'utf8'))?.[1];
    return after ? [[basename(name, '.yaml'), `after-${after}`]] : [];
  });
  return Object.fromEntries(entries);
}

/** The practice clusters, the checkpoints, and the starts of chapters. */
function linkedWorlds(): string[] {
  const practice = listFolder(folder('stages')).flatMap((name) => /^(practice-.+)\.sh$/.exec(name)?.[1] ?? []);
  const clusters = [...practice, ...Object.keys(CHAPTERS)].map((name) => `after-${name}`);
  return [...clusters, ...SHOP_WORLDS, ...Object.values(chapterWorlds())];
}
