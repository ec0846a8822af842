import { parseDocument } from 'yaml';
import { TASK_EDITION, type TaskSkill } from '../../drills/tasks/code';
import { examSetLab } from '../../drills/tasks/exam-set';
import { builtInKinds } from '../../drills/tasks/library';
import { breadthOf, broadestPaper } from '../../drills/tasks/model-paper';
import { varietyOf } from '../../drills/tasks/variety';
import type { LabFiles } from '../../lab/format/files';
import { asTranslated, type Translated } from '../../text/translated';
import { randomId } from '../live/joining';

/** None of the three follows from another. Students see only the id. */
export interface ExamKeys {
  readonly id: string;
  readonly seed: number;
  readonly secret: string;
}

export interface ExamChoice {
  readonly minutes: number;
  /** None stands for all. */
  readonly skills: readonly TaskSkill[];
}

export const newExamKeys = (): ExamKeys => ({
  id: `class-exam-${randomId().slice(0, 10)}`,
  seed: Number.parseInt(randomId().slice(0, 7), 16),
  secret: randomId(),
});

const setOf = ({ seed, secret }: ExamKeys, choice: ExamChoice) => ({ edition: TASK_EDITION, seed, secret, ...choice });

/** An exam for a class server. Its own text is a sample paper, which no student gets. Throws DrillError. */
export const secretExam = (keys: ExamKeys, choice: ExamChoice): LabFiles => examSetLab(setOf(keys, choice), keys.id);

export function withTitle(files: LabFiles, title: Translated | string): LabFiles {
  const document = parseDocument(files['lab.yaml'] ?? '');
  document.set('title', asTranslated(title));
  return { ...files, 'lab.yaml': document.toString({ lineWidth: 0 }) };
}

export const isNarrowChoice = (keys: ExamKeys, choice: ExamChoice): boolean =>
  varietyOf(builtInKinds(), setOf(keys, choice)).isNarrow;

/** The change in service and the fault leave no time for a task on any of the chosen skills. */
export function isTooShort(keys: ExamKeys, choice: ExamChoice): boolean {
  const plan = setOf(keys, choice);
  return plan.skills.length > 0 && breadthOf(broadestPaper(builtInKinds(), plan).model, plan) === 0;
}
