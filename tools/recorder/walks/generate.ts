import { Dice } from '../../../test/conformance/random-clusters/dice';
import type { Facts } from '../../../test/conformance/walks/outcome';
import { administration, creation } from './administration';
import { faults, repairs } from './faults';
import { type Choice, drawSituation, type History } from './situation';
import type { WalkStep } from './step';

const LENGTH = 24;
const FIRST_RESOURCES = 3;
/** A rough walk has a promotable clone, more on-fail policies, and rarer faults and commands. */
const FIRST_ROUGH_SEED = 100;

/** Returns a function that chooses each step from the seed and from what the nodes show, until the walk ends. */
export function stepGenerator(seed: number): (views: Record<string, Facts>) => WalkStep | undefined {
  const dice = new Dice(seed);
  const history: History = {
    dice,
    isRough: seed >= FIRST_ROUGH_SEED,
    resources: [],
    undo: [],
    count: 0,
    isPartitioned: false,
  };

  return (views) => {
    history.count++;
    const chosen = draw(dice, choicesFor(history, views));
    chosen?.remember?.();
    if (chosen?.step.kind === 'partition') history.isPartitioned = true;
    if (chosen?.step.kind === 'heal') history.isPartitioned = false;
    return chosen?.step;
  };
}

function choicesFor(history: History, views: Record<string, Facts>): Choice[] {
  if (history.count > LENGTH) return [];
  if (history.count <= FIRST_RESOURCES) return [creation(history, 'node1')];
  if (!Object.values(views).some(({ dc }) => dc)) return repairs(history, views);

  const situation = drawSituation(history, views);
  return [...repairs(history, views), ...administration(situation), ...faults(situation)];
}

function draw(dice: Dice, choices: readonly Choice[]): Choice | undefined {
  const total = choices.reduce((sum, { weight }) => sum + weight, 0);
  let left = (dice.between(0, 9999) / 10_000) * total;
  for (const choice of choices) {
    left -= choice.weight;
    if (left < 0) return choice;
  }
  return undefined;
}
