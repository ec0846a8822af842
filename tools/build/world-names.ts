import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHAPTERS } from '../../src/lab/worlds/chapters.ts';
import { listFolder } from '../folders.ts';
import { ROOT } from './graph.ts';
import { cards, worldNameOf } from './labs.ts';

/** The clusters of the home page's demo, which a first visit must not wait for. */
export const DEMO_WORLDS = ['after-practice-trio', 'after-practice-unfenced', 'after-practice-pair'];

/**
 * What the builder is asked for at once: `common`, a named world, or `lab/ID` for all of a lab's files. Its prebuilt files
 * are `NAME`, `lab/ID` and `preview/ID`.
 */
export type Job = string;

/** The job that makes each file of the page in one file, which must stay small. */
export function essentialFiles(): Map<string, Job> {
  const named = ['common', 'bare', ...DEMO_WORLDS];
  const labWorlds = cards('labs').map(worldNameOf);
  return new Map([...named, ...labWorlds].map((name) => [name, name]));
}

/** The same for the site, which also has the labs' previews and every cluster that a link opens. */
export function siteWorldFiles(): Map<string, Job> {
  const previews = cards('labs').map(({ id }) => [`preview/${id}`, `lab/${id}`] as const);
  return new Map([...essentialFiles(), ...previews, ...linkedWorlds().map((name) => [name, name] as const)]);
}

/** The practice clusters, the checkpoints, and the starts of chapters. */
function linkedWorlds(): string[] {
  const folder = (name: string) => join(ROOT, 'content/course', name);
  const practice = listFolder(folder('stages')).flatMap((name) => /^(practice-.+)\.sh$/.exec(name)?.[1] ?? []);
  const chapterStarts = listFolder(folder('chapters')).flatMap(
    (name) => /^after: (\S+)/m.exec(readFileSync(join(folder('chapters'), name), 'utf8'))?.[1] ?? [],
  );
  return [...practice, ...Object.keys(CHAPTERS), ...chapterStarts].map((name) => `after-${name}`);
}
