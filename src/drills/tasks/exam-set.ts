/** A class's exam. Like a set of drills, it is an ordinary lab with a file that says how to draw each student's. */
import * as z from 'zod/mini';
import { recover } from '../../kernel/expected-errors';
import type { LabFiles } from '../../lab/format/files';
import { LabError, problemIn } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { studentEdition } from '../../lab/format/student-edition';
import { DrillError } from '../drill';
import { SET_FILE, TASK_KEY } from '../lab-files';
import { EXAM_MINUTES, type ExamPlan, TASK_EDITION, TASK_SKILLS } from './code';
import { drawExam } from './draw-exam';
import { examLab } from './exam-lab';
import { builtInKinds } from './library';
import { KINDS } from './mistakes';
import { withOwnKinds } from './read-kind';

interface ExamSet extends ExamPlan {
  /** An instructor's own kinds: the texts of their files by name. */
  readonly kinds?: Readonly<Record<string, string>>;
}

const setSchema = z.strictObject({
  edition: z.int().check(z.minimum(1), z.maximum(TASK_EDITION)),
  seed: z.int().check(z.minimum(0)),
  minutes: z.int().check(z.minimum(EXAM_MINUTES.least), z.maximum(EXAM_MINUTES.most)),
  skills: z.array(z.enum(TASK_SKILLS)),
  secret: z.optional(z.string().check(z.regex(/^[0-9a-f]{32}$/))),
  kinds: z.optional(z.record(z.string(), z.string())),
});

/** Null if it is no exam, or one of a later release. */
export const parseExamSet = (value: unknown): ExamSet | null => z.safeParse(setSchema, value).data ?? null;

export const readExamSet = (files: LabFiles): ExamSet | null =>
  parseExamSet(recover(SyntaxError, null, () => JSON.parse(files[SET_FILE] ?? '')));

const drawFor = (set: ExamSet, studentSeed: number) =>
  drawExam(withOwnKinds(builtInKinds(set.edition), set.kinds ?? {}), set, studentSeed);

const paperOf = (set: ExamSet, id: string, studentSeed = 0): LabFiles => examLab(drawFor(set, studentSeed), id, true);

/** The key with the commands that a student's paper leaves out. No file unless it is a drawn exam. */
export function instructorKeyOf(files: LabFiles, studentSeed: number): LabFiles {
  const set = readExamSet(files);
  return set ? { [TASK_KEY]: examLab(drawFor(set, studentSeed), 'key')[TASK_KEY] as string } : {};
}

/** Throws DrillError or LabError. */
export const examSetLab = (set: ExamSet, id: string): LabFiles => ({
  ...paperOf(set, id),
  [SET_FILE]: `${JSON.stringify(set, null, 2)}\n`,
});

/** Throws LabError. */
export function paperOfStudent(files: LabFiles, studentSeed: number): LabFiles {
  const { id, isStudentEdition } = readLab(null, files);
  const set = readExamSet(files);
  const paper = set && recover(DrillError, null, () => paperOf(set, id, studentSeed));
  if (!paper) throw new LabError([problemIn(SET_FILE, KINDS.set())]);

  return isStudentEdition ? studentEdition(paper) : paper;
}
