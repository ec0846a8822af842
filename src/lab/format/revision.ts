import { memoize } from '../../kernel/memoize';
import { type Features, FIRST_FORMAT } from './features';
import { type LabFiles, labPrint } from './files';
import { Source } from './reading/source';
import type { LabFile } from './schema';
import { allStressKinds } from './stress-kinds';

/**
 * A revision of a lab is its start, goals and exam. Prose, hints and solutions are no part of it, so an author can edit them
 * after results were handed in. Results store the hash: what goes into it must stay the same for existing labs.
 */

/** The part of a lab that decides a grade, with the texts that name its goals. */
export interface GradingDefinition {
  /** `lab.yaml` without the fields that only help students or the prover. */
  readonly lab: Partial<LabFile>;
  /** `before.sh`, an exported start world, and the files that are put on machines. */
  readonly files: LabFiles;
}

const HASHED = [
  'effects',
  'experiments',
  'packagedPrograms',
  'extendedReview',
  'oneJudge',
  'everySample',
  'oneAssessment',
] as const;

/** Results store the hash, so it still counts the features that the lab's format once had. */
function featuresOf({ format = 1, grading = format }: GradingDefinition['lab']): Features {
  const stated = Math.max(format, grading);
  return Object.fromEntries(Object.entries(FIRST_FORMAT).map(([name, first]) => [name, stated >= first])) as Features;
}

const PROSE = ['title', 'text', 'otherwise', 'topic', 'chapter'];

/** Grading a class asks about the same few labs for every result. */
const parseLabFile = memoize((text: string) => new Source(text).value as LabFile, 8);

/** Throws LabError. */
export function gradingDefinition(all: LabFiles): GradingDefinition {
  const { exercise, duration, difficulty, subject, edition, hints, unaided, symptoms, exempt, staged, files, ...rest } =
    parseLabFile(all['lab.yaml'] ?? '');
  const handouts = files?.filter(({ machine }) => machine !== undefined) ?? [];
  const paths = ['before.sh', rest.world ?? [], ...handouts.map(({ from }) => from)].flat();
  return {
    lab: { ...rest, ...(handouts.length > 0 && { files: handouts }) },
    // A path may contain a variable, and then stands for several files.
    files: Object.fromEntries(Object.entries(all).filter(([path]) => paths.some((named) => mayName(named, path)))),
  };
}

function mayName(named: string, path: string): boolean {
  const [head = '', ...others] = named.split(/\{\{.*\}\}/);
  return others.length === 0 ? named === path : path.startsWith(head) && path.endsWith(others.join(''));
}

/** The hash that identifies a lab's revision. Throws LabError. */
export function labRevision(files: LabFiles): string {
  const { start, grading } = partsOf(files);
  return labPrint({ ...start, 'grading:': canonical(grading) });
}

/** The hash of what a lab begins with. Throws LabError. */
export const startPrint = (files: LabFiles): string => labPrint(partsOf(files).start);

/** Whether two labs begin in the same world. Throws LabError. */
export const hasSameStart = (a: LabFiles, b: LabFiles): boolean => startPrint(a) === startPrint(b);

/** A lab with the goals of `files` and the start of `other`. The two may not fit together. Throws LabError. */
export function withStartOf(files: LabFiles, other: LabFiles): LabFiles {
  const { lab, files: startFiles } = gradingDefinition(other);
  const { judged, described } = fieldsOf(gradingDefinition(files).lab);
  const joined = { ...fieldsOf(lab).start, ...judged, ...described, machines: lab.machines, edition: 'student' };
  return { ...startFiles, 'ko.md': '-', 'en.md': '-', 'lab.yaml': JSON.stringify(joined) };
}

/** Whether two labs have the same goals and exam, however strict their judge is. Throws LabError. */
export function hasSameGrading(a: LabFiles, b: LabFiles): boolean {
  const asked = (files: LabFiles) =>
    canonical({ ...partsOf(files).grading, oneJudge: undefined, everySample: undefined, oneAssessment: undefined });
  return asked(a) === asked(b);
}

/** Whether two labs ask the same in the goal `id`. Throws LabError. */
export function hasSameGoal(a: LabFiles, b: LabFiles, id: string): boolean {
  const asked = (files: LabFiles) => {
    const { lab } = gradingDefinition(files);
    const goal = lab.goals?.find((each) => each.id === id);
    return canonical(essenceOf(goal, featuresOf(lab)));
  };
  return asked(a) === asked(b);
}

function fieldsOf({ title, machines, format, grading, topics, ...graded }: GradingDefinition['lab']) {
  const { goals, exam, promises, customers, passMark, trialPenalty, gradeAfterRestart, tolerated, ...start } = graded;
  return {
    start,
    judged: { goals, exam, promises, customers, passMark, trialPenalty, gradeAfterRestart, tolerated },
    described: { title, format, grading, topics },
  };
}

function partsOf(all: LabFiles): { start: LabFiles; grading: object } {
  const { lab, files } = gradingDefinition(all);
  const { start, judged } = fieldsOf(lab);
  // The format counts only through those of its features that decide a grade.
  const features = Object.fromEntries(HASHED.map((name) => [name, featuresOf(lab)[name] || undefined]));
  const script = files['before.sh']?.split(/\r?\n/).filter((line) => !/^(#|\s*$)/.test(line));
  return {
    start: {
      ...files,
      'before.sh': script?.join('\n') ?? '',
      'start:': canonical({
        ...start,
        enforcesLabels: (lab.enforcesLabels ?? featuresOf(lab).labelsByDefault) || undefined,
      }),
    },
    grading: essenceOf({ ...judged, exam: judged.exam ?? [], ...features }, featuresOf(lab)) as object,
  };
}

/** Drops the prose, and marks the checks whose meaning depends on a feature. */
function essenceOf(value: unknown, features: Features): unknown {
  if (Array.isArray(value)) return value.map((entry) => essenceOf(entry, features));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, inner]) => {
      if (PROSE.includes(key)) return [];
      if (key === 'servedAt' && features.judgedClients) return [[key, { ...inner, isJudged: true }]];
      if (key === 'unharmed' && features.provenHarm) return [[key, { ...inner, needsProof: true }]];
      const isAllKinds = key === 'survives' && inner === 'all' && features.extendedFaults;
      return [[key, isAllKinds ? allStressKinds(features) : essenceOf(inner, features)]];
    }),
  );
}

/** JSON with sorted keys. */
export function canonical(data: unknown): string {
  return JSON.stringify(data, (_key, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}
