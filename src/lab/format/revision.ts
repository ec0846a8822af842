import { memoize } from '../../kernel/memoize';
import { type LabFiles, labPrint } from './files';
import { hashedGrading, hashedStart } from './reading/hashed-form';
import { enforcesLabels, inTodaysForm } from './reading/old-defaults';
import { Source } from './reading/source';
import type { LabFile } from './schema';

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
  const { lab } = gradingDefinition(files);
  return labPrint({ ...hashedStartOf(files), 'grading:': canonical(hashedGrading(gradingOf(lab), lab)) });
}

/** The hash of what a lab begins with. To compare two labs, use `hasSameStart`. Throws LabError. */
export const startPrint = (files: LabFiles): string => labPrint(hashedStartOf(files));

/** Whether two labs begin in the same world. Throws LabError. */
export function hasSameStart(a: LabFiles, b: LabFiles): boolean {
  const begun = (all: LabFiles) => {
    const { lab, files } = gradingDefinition(all);
    return labPrint(startOf(files, fieldsOf(inTodaysForm(lab)).start));
  };
  return begun(a) === begun(b);
}

/** A lab with the goals of `files` and the start of `other`. The two may not fit together. Throws LabError. */
export function withStartOf(files: LabFiles, other: LabFiles): LabFiles {
  const { lab, files: startFiles } = gradingDefinition(other);
  const { judged, described } = fieldsOf(gradingDefinition(files).lab);
  const joined = { ...fieldsOf(lab).start, ...judged, ...described, machines: lab.machines, edition: 'student' };
  // The two labs may have different defaults.
  if (enforcesLabels(joined) !== enforcesLabels(lab)) joined.enforcesLabels = enforcesLabels(lab);
  return { ...startFiles, 'ko.md': '-', 'en.md': '-', 'lab.yaml': JSON.stringify(joined) };
}

/** Whether two labs have the same goals and exam. Throws LabError. */
export function hasSameGrading(a: LabFiles, b: LabFiles): boolean {
  const asked = (files: LabFiles) => canonical(gradingOf(inTodaysForm(gradingDefinition(files).lab)));
  return asked(a) === asked(b);
}

/** Whether two labs ask the same in the goal `id`. Throws LabError. */
export function hasSameGoal(a: LabFiles, b: LabFiles, id: string): boolean {
  const asked = (files: LabFiles) => {
    const goal = gradingDefinition(files).lab.goals?.find((each) => each.id === id);
    return canonical(withoutProse(goal));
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

function startOf(files: LabFiles, fields: object): LabFiles {
  const script = files['before.sh']?.split(/\r?\n/).filter((line) => !/^(#|\s*$)/.test(line));
  return { ...files, 'before.sh': script?.join('\n') ?? '', 'start:': canonical(fields) };
}

function hashedStartOf(all: LabFiles): LabFiles {
  const { lab, files } = gradingDefinition(all);
  return startOf(files, hashedStart(fieldsOf(lab).start, lab));
}

function gradingOf(lab: GradingDefinition['lab']): unknown {
  const { judged } = fieldsOf(lab);
  return withoutProse({ ...judged, exam: judged.exam ?? [] });
}

function withoutProse(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutProse);
  if (typeof value !== 'object' || value === null) return value;

  const kept = Object.entries(value).filter(([key]) => !PROSE.includes(key));
  return Object.fromEntries(kept.map(([key, inner]) => [key, withoutProse(inner)]));
}

/** JSON with sorted keys. */
export function canonical(data: unknown): string {
  return JSON.stringify(data, (_key, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}
