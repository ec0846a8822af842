import { activitiesOf, type Syllabus } from '../../course/syllabus/model';
import type { LabFiles } from '../../lab/format/files';
import type { Entries } from './entries';

/**
 * A class keeps every revision of a lab that it has handed out, because work for one may arrive at any time. They are among its
 * entries, so the browser, the backup and the class file all have them.
 */

/** A built-in lab has neither, and is read from the release that grades. */
interface Definition {
  /** Without solutions. */
  readonly files?: LabFiles;
  /** Of a drill set. */
  readonly code?: string;
}

export interface LabRevision extends Definition {
  readonly id: string;
  /** The revision's hash, or one of the two names below. */
  readonly revision: string;
}

export const BUILT_IN = 'built-in';
export const DRILL_SET = 'drill-set';

const revisionKey = (id: string, revision: string) => `lab/${id}/${revision}`;
/** Names the revision that grades a lab while the course doesn't have it. */
const latestKey = (id: string) => `latest/${id}`;
const regradeKey = (id: string) => `regrade/${id}`;

/** The entries that keep `labs`. Of several revisions of one lab, the last becomes its latest. */
export function keepLabs(entries: Entries, labs: readonly LabRevision[]): [string, string][] {
  const changes = new Map<string, string>();
  for (const { id, revision, files, code } of labs) {
    const key = revisionKey(id, revision);
    if (!entries.get(key)) changes.set(key, JSON.stringify({ files, code }));
    changes.set(latestKey(id), revision);
  }
  return [...changes].filter(([key, value]) => entries.get(key) !== value);
}

export const latestRevision = (entries: Entries, id: string): string | undefined =>
  entries.get(latestKey(id)) || undefined;

export function keptRevisions(entries: Entries, id: string): string[] {
  const prefix = revisionKey(id, '');
  const names = [...entries].flatMap(([key, value]) =>
    value && key.startsWith(prefix) ? key.slice(prefix.length) : [],
  );
  return names.sort();
}

/** A kept revision's files, or the id of a built-in lab. Throws LabError. */
export async function keptLab(entries: Entries, id: string, revision: string): Promise<LabFiles | string | undefined> {
  const text = entries.get(revisionKey(id, revision));
  return text ? labOf(id, JSON.parse(text)) : undefined;
}

/** Throws LabError. */
export async function keptLabs(
  entries: Entries,
  id: string,
  revisions: readonly string[] = keptRevisions(entries, id),
) {
  const labs = await Promise.all(revisions.map((revision) => keptLab(entries, id, revision)));
  return labs.filter((lab) => lab !== undefined);
}

/** The lab that grades the results for `id`: the course's, or else the latest that was kept. Throws LabError. */
export function currentLab(entries: Entries, course: Syllabus | null, id: string) {
  const activity = course && activitiesOf(course).find((each) => each.kind !== 'chapter' && each.id === id);
  if (activity && activity.kind !== 'chapter') return labOf(id, activity);
  return keptLab(entries, id, latestRevision(entries, id) ?? '');
}

async function labOf(id: string, { files, code }: Definition): Promise<LabFiles | string> {
  return code === undefined ? (files ?? id) : (await import('../../drills/link')).labOfCode(code);
}

/** Whether a lab's results are all graded by its current goals. Undefined until the instructor has chosen. */
export function isRegraded(entries: Entries, id: string): boolean | undefined {
  const choice = entries.get(regradeKey(id));
  return choice ? choice === 'yes' : undefined;
}

export const regradeEntry = (id: string, regrade: boolean): [string, string] => [
  regradeKey(id),
  regrade ? 'yes' : 'no',
];
