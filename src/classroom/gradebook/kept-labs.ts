import { gradedActivitiesOf, type Syllabus } from '../../course/syllabus/model';
import { fingerprint } from '../../engine/replay/fingerprint';
import type { LabHistory } from '../../engine/revisions/registry';
import { entryOf } from '../../kernel/records';
import { RELEASE } from '../../kernel/release';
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
const successionKey = (id: string) => `succession/${id}`;

interface Succession extends Pick<LabHistory, 'withdrawn'> {
  /** For each revision that has been replaced, those that were handed out before it. */
  readonly corrects?: Readonly<Record<string, readonly string[]>>;
  /** Those that the instructor has only opened. */
  readonly unused?: readonly string[];
}

const successionOf = (entries: Entries, id: string): Succession => JSON.parse(entries.get(successionKey(id)) || '{}');

/** Whether an entry is part of a lab's history. */
export const isHistoryKey = (key: string): boolean => /^(lab|latest|regrade|succession)\//.test(key);

/** The entries that keep `labs`. Of several revisions of one lab, the last becomes its latest. */
export function keepLabs(entries: Entries, labs: readonly LabRevision[]): [string, string][] {
  const changes = new Map<string, string>();
  for (const { id, revision, files, code } of labs) {
    const key = revisionKey(id, revision);
    if (!entries.get(key)) changes.set(key, JSON.stringify({ files, code }));
  }

  for (const [id, revision] of new Map(labs.map((lab) => [lab.id, lab.revision]))) {
    const replaced = latestRevision(entries, id) ?? labs.find((lab) => lab.id === id)?.revision ?? revision;
    if (replaced !== revision)
      for (const entry of correctionEntries(entries, id, replaced, revision)) changes.set(...entry);
    changes.set(latestKey(id), revision);
  }
  return [...changes].filter(([key, value]) => entries.get(key) !== value);
}

/** The entries that keep a revision without handing it out, so that results made for it are recognised. */
export function keepUnused(entries: Entries, { id, revision, files }: LabRevision): [string, string][] {
  if (entries.get(revisionKey(id, revision))) return [];

  const succession = successionOf(entries, id);
  return [
    [revisionKey(id, revision), JSON.stringify({ files })],
    [successionKey(id), JSON.stringify({ ...succession, unused: [...(succession.unused ?? []), revision] })],
  ];
}

/** The entries for a lab that is opened by hand. Looking at a known revision again is no correction. */
export function keepOpened(entries: Entries, opened: LabRevision, before?: LabRevision): [string, string][] {
  const changes = keepLabs(entries, before ? [before, opened] : [opened]);
  if (!entries.get(revisionKey(opened.id, opened.revision))) return changes;
  return changes.filter(([key]) => key !== successionKey(opened.id) && key !== regradeKey(opened.id));
}

/** Adds the histories in `other`. Of a lab that both have, the other's counts if it has gone on to a further revision. */
export function withHistories(entries: Entries, other: Entries): Map<string, string> {
  const isAhead = (id = '') => !entries.get(revisionKey(id, latestRevision(other, id) ?? BUILT_IN));
  return new Map([...other, ...entries, ...[...other].filter(([key]) => isAhead(key.split('/')[1]))]);
}

/** A regrade stays in force, but doesn't extend to the next correction, which would lower grades unasked. */
function correctionEntries(entries: Entries, id: string, replaced: string, next: string): [string, string][] {
  const { corrects, withdrawn, unused = [] } = successionOf(entries, id);
  const earlier = keptRevisions(entries, id).filter((name) => name !== replaced);
  // A revision that is handed out for the first time comes after all the others.
  const lists = Object.entries({ ...corrects, [replaced]: earlier });
  const isFirstUse = (name: string) => name === next && unused.includes(name);
  const succession: Succession = {
    corrects: Object.fromEntries(lists.map(([key, names]) => [key, names.filter((name) => !isFirstUse(name))])),
    unused: unused.filter((name) => name !== next),
    withdrawn: (isRegraded(entries, id) ? earlier : withdrawn)?.filter((name) => name !== next),
  };
  return [[successionKey(id), JSON.stringify(succession)], regradeEntry(id, false)];
}

export const latestRevision = (entries: Entries, id: string): string | undefined =>
  entries.get(latestKey(id)) || undefined;

function keptRevisions(entries: Entries, id: string): string[] {
  const prefix = revisionKey(id, '');
  const names = [...entries].flatMap(([key, value]) =>
    value && key.startsWith(prefix) ? key.slice(prefix.length) : [],
  );
  return names.sort();
}

/** The files of every kept revision of the instructor's own labs. */
export const keptFiles = (entries: Entries): LabFiles[] =>
  [...entries].flatMap(([key, text]) => (text && key.startsWith('lab/') ? (JSON.parse(text).files ?? []) : []));

/** A kept revision's files, or the id of a built-in lab. Throws LabError. */
async function keptLab(entries: Entries, id: string, revision: string): Promise<LabFiles | string | undefined> {
  const text = entries.get(revisionKey(id, revision));
  return text ? labOf(id, JSON.parse(text)) : undefined;
}

/** A built-in lab's revision has the lab's id for its files. Throws LabError. */
export async function historyOf(entries: Entries, id: string): Promise<LabHistory<LabFiles | string>> {
  const { corrects, withdrawn } = successionOf(entries, id);
  const revisions = keptRevisions(entries, id).map(async (name) => ({
    name,
    files: (await keptLab(entries, id, name)) ?? id,
    corrects: entryOf(corrects, name) ?? [],
  }));
  return { revisions: await Promise.all(revisions), withdrawn, regradedIn: regradedIn(entries, id) };
}

/** Changes with everything in a lab's history that can change a grade, apart from its `current` revision. */
export function historyPrint(entries: Entries, id: string, current?: string): string {
  const others = keptRevisions(entries, id).filter((name) => name !== current && name !== DRILL_SET);
  return fingerprint(JSON.stringify([others, successionOf(entries, id), regradedIn(entries, id)]));
}

/** The lab that grades the results for `id`: the course's, or else the latest that was kept. Throws LabError. */
export function currentLab(entries: Entries, course: Syllabus | null, id: string) {
  const activity = gradedActivitiesOf(course).find((each) => each.id === id);
  if (activity) return labOf(id, activity);
  return keptLab(entries, id, latestRevision(entries, id) ?? '');
}

/** Its files, or the id of a built-in lab. Throws LabError. */
export async function labOf(id: string, { files, code }: Definition): Promise<LabFiles | string> {
  return code === undefined ? (files ?? id) : (await import('../../drills/link')).labOfCode(code);
}

/** Whether a lab's results are all graded by its current goals. Undefined until the instructor has chosen. */
export function isRegraded(entries: Entries, id: string): boolean | undefined {
  const choice = entries.get(regradeKey(id));
  return choice ? choice !== 'no' : undefined;
}

/** 1.0.0 didn't note its release. */
const regradedIn = (entries: Entries, id: string) =>
  isRegraded(entries, id) ? (entries.get(regradeKey(id))?.split(' ')[1] ?? '1.0.0') : undefined;

export const wasEverRegraded = (entries: Entries, id: string): boolean =>
  isRegraded(entries, id) || successionOf(entries, id).withdrawn !== undefined;

/** What regrades have set aside. Only a further regrade adds to it. */
export function withdrawalsOf(
  entries: Entries,
  id: string,
  current = latestRevision(entries, id) ?? BUILT_IN,
  regrade = isRegraded(entries, id),
): string[] {
  const earlier = () => keptRevisions(entries, id).filter((name) => name !== current && name !== DRILL_SET);
  const withdrawn = regrade
    ? [...earlier(), `releases before ${regradedIn(entries, id) ?? RELEASE}`]
    : successionOf(entries, id).withdrawn;
  return withdrawn ? ['unknown revisions', ...withdrawn] : [];
}

export const regradeEntry = (id: string, regrade: boolean): [string, string] => [
  regradeKey(id),
  regrade ? `yes ${RELEASE}` : 'no',
];
