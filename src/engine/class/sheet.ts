import { readAnswerKey } from '../../drills/answer-key';
import { SET_FILE } from '../../drills/lab-files';
import { readTaskKey } from '../../drills/tasks/key';
import type { LabFiles } from '../../lab/format/files';
import type { Lab } from '../../lab/format/model';
import { withPictures } from '../../lab/format/pictures';
import { studentSeed } from '../../lab/format/variables';
import type { LabMode } from '../../lab/grading/display';
import { inBoth } from '../../text/translated';

/** What a drawn paper's tasks were about, and the fault that was planted in it or in a drill. */
function answersIn(files: LabFiles) {
  const { tasks = [], fault } = readTaskKey(files) ?? {};
  const causes = readAnswerKey(files)?.causes.map((cause) => ({ ...cause, solution: cause.cure })) ?? [];
  const planted = fault ? [fault] : causes;

  return [
    ...tasks.map(({ title, explanation, solution }) => ({ title, explanation, solution, isFault: false })),
    ...planted.map(({ title, explanation, solution }) => ({ title, explanation, solution, isFault: true })),
  ];
}

/** The content of a lab's printed sheet, with one student's values. */
export function sheetOf(general: Lab, name: string, mode: LabMode = 'guided', seed = studentSeed(name)) {
  const { title, text, challenge, files, goals, minutes, solutions, hints, values } = general.variant(seed);
  return {
    name,
    title,
    minutes,
    /** The sheet has no name, so its values are only an example. */
    isExample: name === '' && values.size > 0,
    /** In a set, even the tasks are. */
    isExampleDraw: name === '' && SET_FILE in files,
    text: inBoth((language) => withPictures(((mode === 'challenge' && challenge) || text)[language], files)),
    goals: goals.map(({ id, text, level, weight, hidden, question }) => ({
      id,
      text,
      isOptional: level === 'extended' && general.passMark === undefined,
      weight,
      hidden,
      question,
      hints: hints.filter(({ goal }) => goal === id).map(({ diagnosis }) => diagnosis),
    })),
    answers: answersIn(files),
    solutions,
  };
}

export type SheetFacts = ReturnType<typeof sheetOf>;
