/** A step with a goal can be partly unchecked. So each line of its file or session is left out in turn, and graded. */
import type { Goal } from '../../lab/format/model';
import { entriesIn, isHeld } from '../../lab/grading/state';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import type { ExerciseStep } from '../explicit/model';
import { type Attempt, attemptOf } from '../proposals/attempt';
import { hereDocumentOf, innerLines, opensSession, withoutLine } from '../proposals/inner-lines';
import { missesGoal } from '../proposals/observer';
import { runStep } from '../run-step';

/** `offset` is the place of the first among the step's lines. The answers to a program's questions aren't settings. */
function bodyOf({ text, input, reading }: ExerciseStep): { lines: readonly string[]; offset: number } {
  const own = text.split('\n');
  if (reading.file) return { lines: own, offset: 0 };
  if (input.length > 0) return { lines: opensSession(text) ? input : [], offset: own.length };

  const isBody = opensSession(text) || /\b(cat|tee) /.test(own[0] ?? '');
  return { lines: isBody ? hereDocumentOf(text) : [], offset: 1 };
}

/** Whether a machine lacks, right after a changed step, a line or setting that a goal names. This saves playing the rest. */
async function lacksDemanded(goals: readonly Goal[], solved: Attempt, at: number, step: ScriptStep): Promise<boolean> {
  const { world } = await runStep(solved.states[at] as World, step);

  return goals
    .flatMap(({ checks }) => checks.flatMap(({ behaviour }) => entriesIn(behaviour?.state ?? {}, world)))
    .filter(({ subject, key }) => subject === step.machine && /^(file|setting) /.test(key))
    .some((entry) => isHeld(solved.states[at + 1] as World, entry) && !isHeld(world, entry));
}

/**
 * For each step, the lines without which all goals are still met. They are counted from 0, through its text and then its input.
 * The `line` of a solution's step is the number of the step that it comes from.
 */
export async function uncheckedLines(
  steps: readonly ExerciseStep[],
  solution: readonly ScriptStep[],
  start: World,
  goals: readonly Goal[],
  onLine?: (done: number, of: number) => void,
): Promise<number[][]> {
  const omissions = steps.flatMap((step) => {
    const { lines, offset } = bodyOf(step);

    return innerLines(lines, !step.reading.file && opensSession(step.text)).flatMap((inner) => {
      const script = solution.map((each) =>
        each.line === step.index + 1 ? { ...each, command: withoutLine(each.command, lines, inner) } : each,
      );
      const at = script.findIndex(({ command }, index) => command !== solution[index]?.command);
      return at < 0 ? [] : { index: step.index, place: offset + inner.at, script, at };
    });
  });

  const unchecked = steps.map((): number[] => []);
  if (omissions.length === 0) return unchecked;

  const solved = await attemptOf([start], solution);
  for (const [done, { index, place, script, at }] of omissions.entries()) {
    onLine?.(done, omissions.length);
    if (await lacksDemanded(goals, solved, at, script[at] as ScriptStep)) continue;

    const attempt = await attemptOf(solved.states.slice(0, at + 1), script.slice(at));
    if (!(await missesGoal(goals, attempt))) unchecked[index]?.push(place);
  }
  return unchecked;
}
