/** Tries goals and checks with the grader's own code, so that a candidate does what it will do in a lab. */
import { worldFacts } from '../../analysis/facts/world-facts';
import { memoize, weakMemoizeBy } from '../../kernel/memoize';
import { compilePredicate, holds } from '../../lab/expressions/predicate';
import type { Goal } from '../../lab/format/model';
import type { CheckFile, GoalFile } from '../../lab/format/schema';
import { failureOf } from '../../lab/grading/checks';
import { asTranslated } from '../../text/translated';
import type { World } from '../../world/world';
import { blankLab } from '../blank';
import { withItems } from '../lab-yaml';
import { gradableLab } from '../partial-lab';
import { someOf } from './attempt';

type Checks = Pick<GoalFile, 'succeeds' | 'checks'>;

const GOALS_KEPT = 1000;
const NO_TEXT = asTranslated('-');

const compiled = memoize((json: string) => {
  const goal = { id: 'candidate', text: NO_TEXT, ...JSON.parse(json) };
  return gradableLab({ 'lab.yaml': withItems(blankLab()['lab.yaml'] ?? '', 'goals', [goal]) })?.goals[0];
}, GOALS_KEPT);

export const isMet = async ({ checks }: Goal, world: World): Promise<boolean> =>
  !(await someOf(checks, async (check) => (await failureOf(check, world)) !== null));

const jsonOf = ({ succeeds, checks }: Checks) => JSON.stringify({ succeeds, checks });

/** What doesn't make a valid goal is never met. */
export const meets = weakMemoizeBy(async (world: World, checks: Checks) => {
  const goal = compiled(jsonOf(checks));
  return goal !== undefined && isMet(goal, world);
}, jsonOf);

export const passes = async (checks: readonly CheckFile[], world: World): Promise<boolean> =>
  !(await someOf(checks, async (check) => !(await meets(world, { checks: [{ otherwise: NO_TEXT, ...check }] }))));

export const isTrue = (condition: string, world: World): boolean =>
  holds(compilePredicate(condition), worldFacts(world), world);
