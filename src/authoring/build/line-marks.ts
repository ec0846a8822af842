/** A step with a goal can be partly unchecked. So the lines of its file or session are left out in turn, and graded. */
import { memoize, weakMemoize } from '../../kernel/memoize';
import type { LabFiles } from '../../lab/format/files';
import type { Lab } from '../../lab/format/model';
import { LabError } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import type { World } from '../../world/world';
import type { ExerciseStep } from '../explicit/model';
import { SEED } from '../lab-yaml';
import type { BuiltLab } from './build-lab';
import { lineOmissions } from './line-omissions';
import { OmissionGrader } from './omission-grader';

/** `unchecked`: the lab is passed without the line. `untried`: that is unknown. */
export type LineMark = 'unchecked' | 'untried';

/** A step's marks, by the line's place: from 0, through its text and then its input. */
export type LineMarks = ReadonlyMap<number, LineMark>;

export interface MarkedLines {
  /** By step. */
  readonly marks: readonly LineMarks[];
  /** How many of the lines that are to be tried have been. */
  readonly done: number;
  readonly of: number;
}

/** Each line may take a replay of the solution. */
export const LINES_MAX = 40;
/** An exam takes many times as long as a replay. */
const EXAMS_MAX = 8;

/** Only the latest solution's worlds are kept. */
const gradersFrom = weakMemoize((start: World) =>
  memoize((solution: string) => new OmissionGrader(start, JSON.parse(solution)), 1),
);

function labOf(files: LabFiles): Lab | undefined {
  try {
    return readLab(null, files).variant(SEED);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return undefined;
  }
}

/** Yields at once, with every line untried, and then after each line. */
export async function* markLines(
  steps: readonly ExerciseStep[],
  { files, solution }: Pick<BuiltLab, 'files' | 'solution'>,
  worldBefore: (index: number) => World,
): AsyncGenerator<MarkedLines> {
  const byStep = steps.map((step) =>
    lineOmissions(step, solution, worldBefore(step.index), worldBefore(step.index + 1)),
  );
  const marks = byStep.map((omissions) => new Map<number, LineMark>(omissions.map(({ place }) => [place, 'untried'])));

  // One long file must not use up the limit before the other steps have their turn.
  const omissions = byStep.toSorted((one, other) => one.length - other.length).flat();
  const tried = omissions.slice(0, LINES_MAX);
  const marksAfter = (done: number) => ({ marks: marks.map((each) => new Map(each)), done, of: tried.length });
  yield marksAfter(0);

  const lab = tried.length > 0 && labOf(files);
  if (!lab) return;

  const grader = gradersFrom(worldBefore(0))(JSON.stringify(solution));
  let examsLeft = lab.exam.length > 0 ? EXAMS_MAX : tried.length;

  for (const [done, omission] of tried.entries()) {
    const { index, place } = omission;

    if (await grader.missesGoal(lab, omission)) marks[index]?.delete(place);
    else if (examsLeft > 0) {
      examsLeft--;
      if (await grader.failsExam(lab, omission)) marks[index]?.delete(place);
      else marks[index]?.set(place, 'unchecked');
    }
    yield marksAfter(done + 1);
  }
}
