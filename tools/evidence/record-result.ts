import { checkText } from '../../src/engine/class/check-text';
import { runOf } from '../../src/engine/class/run';
import { resultsOf } from '../../src/engine/class/work-results';
import { modeOf } from '../../src/engine/labs/attempt';
import { finish } from '../../src/engine/labs/finish';
import type { Stage } from '../../src/engine/replay/stage';
import { readLab } from '../../src/lab/format/read-lab';
import { filled } from '../../src/lab/format/variables';
import { isUnsettled } from '../../src/lab/grading/goals';
import { expandRanges, parseScript } from '../../src/simulation/scripts/script';
import type { RecordedResult } from './files';
import type { AttemptScript } from './scripts';
import { Student } from './student';

/** After the last command, a student looks this often whether the goals have settled, and then hands in. */
const LOOK_MS = 20_000;
const LOOKS_MAX = 6;

/** Types a script in its lab, and grades the result as an instructor would. Throws if the result is refused. */
export async function recordResult(
  stage: Stage,
  { lab, path, text }: AttemptScript,
): Promise<{ recorded: RecordedResult; surprises: readonly string[] }> {
  const student = new Student(stage);
  const { result, files } = await work(student, stage, lab, text).finally(() => student.engine.close());

  const outcome = await checkText(stage, files, JSON.stringify(result), {});
  if (!('verified' in outcome)) throw new Error([JSON.stringify(outcome.refused), ...student.surprises].join('\n'));

  return { recorded: { script: path, score: outcome.verified.score, result }, surprises: student.surprises };
}

async function work(student: Student, stage: Stage, id: string, script: string) {
  const { engine } = student;
  await student.begin(id);

  const lab = readLab(id, (await stage.labs.files?.(id)) ?? {}).variant(engine.world.lab?.seed ?? 1);
  const machines = new Set(Object.keys(engine.world.machines));
  for (const step of expandRanges(parseScript(filled(script, lab.values)), machines)) {
    await student.perform(step);
    await student.latchGoals(lab);
  }

  for (let look = 0; look < LOOKS_MAX; look++) {
    await student.wait(LOOK_MS);
    await student.latchGoals(lab);
    if (!(await isUnsettled(lab, engine.world))) break;
  }

  await finish(engine);
  await engine.goalsLatched();

  // `handIn` makes the same result, but also runs the lab's test, which would double the recording's time.
  const state = await engine.act(() => ({
    world: engine.world,
    closed: engine.simulation.closed(),
    run: runOf(engine.timeline.log.moment),
    mode: modeOf(engine),
  }));
  const [best] = await resultsOf(state, stage, { name: 'Student' });
  if (!best) throw new Error('the work has no result');

  return best;
}
