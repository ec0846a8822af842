import { recover } from '../../kernel/expected-errors';
import type { LabFiles } from '../../lab/format/files';
import { LabError, problemIn } from '../../lab/format/problem';
import { DrillError } from '../drill';
import { codeOfExam, codeOfTask, parseTaskCode, skillsOfMask } from './code';
import { drawExam } from './draw-exam';
import { examLab } from './exam-lab';
import { examSetLab, parseExamSet } from './exam-set';
import { builtInKinds, taskOfCode } from './library';
import { KINDS } from './mistakes';
import { taskLab } from './task-lab';

/** Throws LabError. */
export function labOfTaskCode(written: string): LabFiles {
  // Punctuation may follow a link in a message.
  const code = written.toLowerCase().replace(/[^a-z0-9]+$/, '');
  const task = taskOfCode(code);
  const id = task && codeOfTask(task.kind.id, task.seed, parseTaskCode(code)?.edition);
  const files = task ? taskLab(task, id) : recover(DrillError, null, () => examOfCode(code));

  if (!files) throw new LabError([problemIn(`#${code.split('-', 1)}`, KINDS.code(code))]);
  return files;
}

/** Null unless it is the code of one exam, or of a set for a class. */
export function parseExamCode(code: string) {
  const [, set, edition, seed, minutes, mask = ''] = /^exam(-set)?-(\d+)-(\d+)-(\d+)-(\w+)$/.exec(code) ?? [];
  const plan = parseExamSet({
    edition: Number(edition),
    seed: Number(seed),
    minutes: Number(minutes),
    skills: skillsOfMask(mask),
  });
  const isSet = Boolean(set);
  return plan && codeOfExam(plan, isSet) === code ? { plan, isSet } : null;
}

function examOfCode(code: string): LabFiles | null {
  const named = parseExamCode(code);
  if (!named) return null;

  const { plan, isSet } = named;
  return isSet ? examSetLab(plan, code) : examLab(drawExam(builtInKinds(plan.edition), plan), code);
}
