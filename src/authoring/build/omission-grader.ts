import { weakMemoize, weakMemoizeBy } from '../../kernel/memoize';
import type { Goal, Lab } from '../../lab/format/model';
import { entriesIn, isHeld } from '../../lab/grading/state';
import { failedTrial } from '../../lab/prover/play';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { World } from '../../world/world';
import { type Fields, fieldsOf } from '../lab-yaml';
import { type Attempt, attemptOf, someOf } from '../proposals/attempt';
import { missesGoal } from '../proposals/observer';
import { runStep } from '../run-step';
import type { LineOmission } from './line-omissions';

/** What a lab asks for, without its wording, as text that can be compared between builds. */
interface Demands {
  readonly byGoal: ReadonlyMap<unknown, string>;
  readonly all: readonly string[];
}

interface ExamResult {
  readonly demands: readonly string[];
  readonly fails: boolean;
}

const itemsOf = (list: unknown): readonly Fields[] => (Array.isArray(list) ? list : []);

const demandsOf = weakMemoize((lab: Lab): Demands => {
  const { goals, promises, tolerated } = fieldsOf(lab.files['lab.yaml']);
  const byGoal = new Map(itemsOf(goals).map(({ text: _text, ...goal }) => [goal.id, JSON.stringify(goal)]));
  const others = [...itemsOf(promises), { tolerated }].map((each) => JSON.stringify(each));

  return { byGoal, all: [...byGoal.values(), ...others] };
});

/** Removing a demand can't make a passed exam fail, but it can make a failed one pass. */
const stillApplies = ({ demands, fails }: ExamResult, now: readonly string[]) =>
  now.every((demand) => demands.includes(demand)) && (!fails || now.length === demands.length);

const misses = weakMemoizeBy(
  (attempt: Attempt, goal: Goal, _lab: Lab) => missesGoal([goal], attempt),
  (goal, lab) => demandsOf(lab).byGoal.get(goal.id) ?? goal.id,
);

/**
 * Grades the omissions of one solution. What the solution itself fails says nothing about a line, and is ignored.
 * The results outlast a build, so rewording or removing a goal plays nothing again.
 */
export class OmissionGrader {
  readonly #solved: Promise<Attempt>;
  readonly #exams = new WeakMap<Attempt, ExamResult>();

  constructor(start: World, solution: readonly ScriptStep[]) {
    this.#solved = attemptOf([start], solution);
  }

  async missesGoal(lab: Lab, omission: LineOmission): Promise<boolean> {
    const solved = await this.#solved;
    const goals: Goal[] = [];
    for (const goal of lab.goals) if (!(await misses(solved, goal, lab))) goals.push(goal);

    if (await lacksDemanded(goals, solved, omission)) return true;

    const attempt = await attemptWith(solved, omission);
    return someOf(goals, (goal) => misses(attempt, goal, lab));
  }

  /** The exam has the lab's promises, and the search for new weaknesses. */
  async failsExam(lab: Lab, omission: LineOmission): Promise<boolean> {
    const solved = await this.#solved;
    const attempt = await attemptWith(solved, omission);
    const demands = demandsOf(lab).all;

    const known = this.#exams.get(attempt);
    if (known && stillApplies(known, demands)) return known.fails;

    const fails = (await failedTrial(lab, attempt.end, solved.end)) !== undefined;
    this.#exams.set(attempt, { demands, fails });
    return fails;
  }
}

const keyOf = ({ script }: LineOmission) => JSON.stringify(script);

const attemptWith = weakMemoizeBy(
  ({ states }: Attempt, { script, at }: LineOmission) => attemptOf(states.slice(0, at + 1), script.slice(at)),
  keyOf,
);

const changedStepOutcome = weakMemoizeBy(
  ({ states }: Attempt, { script, at }: LineOmission) => runStep(states[at] as World, script[at] as ScriptStep),
  keyOf,
);

/** Whether a machine lacks, right after the changed step, a line or setting that a goal names. This saves playing the rest. */
async function lacksDemanded(goals: readonly Goal[], solved: Attempt, omission: LineOmission): Promise<boolean> {
  const { script, at } = omission;
  const { world } = await changedStepOutcome(solved, omission);

  return goals
    .flatMap(({ checks }) => checks.flatMap(({ behaviour }) => entriesIn(behaviour?.state ?? {}, world)))
    .filter(({ subject, key }) => subject === script[at]?.machine && /^(file|setting) /.test(key))
    .some((entry) => isHeld(solved.states[at + 1] as World, entry) && !isHeld(world, entry));
}
