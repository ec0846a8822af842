/**
 * The next step towards surviving a disaster. Any design is allowed, so only the author's conditions know which one the
 * student has begun. To play the disaster after each command would take too long, so a command counts as a step if another
 * hint fits afterwards. No step is given that would leave a goal unmet.
 */
import type { World } from '../../world/world';
import type { HintLadder, Lab } from '../format/model';
import { type Advice, adviceFor, asPrerequisite, ladderFor, tried } from './advice';
import { unmetVisibleGoals } from './goals';
import { commandOf, succeeds } from './hint-command';

interface Outcome {
  readonly advice: Advice;
  /** Null if the command can't be typed, or leaves a goal unmet. */
  readonly after: World | null;
}

async function outcomeOf(lab: Lab, world: World, ladder: HintLadder): Promise<Outcome> {
  const command = await commandOf(ladder, world);
  const after = command && (await tried(lab, world, command));
  const isHarmless = after && (await unmetVisibleGoals(lab, after)).length === 0;

  return { advice: { ...ladder, ladder, command }, after: isHarmless ? after : null };
}

/** A design grows from one disaster to the next, so a step that an earlier one still lacks comes first. */
async function nextStep(lab: Lab, world: World, id: string): Promise<Advice | undefined> {
  const disasters = lab.exam.filter(({ disaster }) => disaster).map((trial) => trial.id);

  for (const each of disasters.slice(0, disasters.indexOf(id) + 1)) {
    const ladder = ladderFor(lab, world, each);
    if (!ladder?.when) continue;

    const { advice, after } = await outcomeOf(lab, world, ladder);
    if (after && ladderFor(lab, after, each) !== ladder) return each === id ? advice : asPrerequisite(advice);
  }
  return undefined;
}

export async function disasterAdvice(lab: Lab, world: World, id: string): Promise<Advice | null> {
  const step = await nextStep(lab, world, id);
  if (step) return step;

  const [unmet] = await unmetVisibleGoals(lab, world);
  const repair = unmet && (await adviceFor(lab, world, unmet.goal));
  if (repair) return repair;

  const ladder = ladderFor(lab, world, id);
  if (!ladder) return null;

  // What is left either only looks, or is a step that fails in this design.
  const { advice, after } = await outcomeOf(lab, world, ladder);
  const works = after && advice.command && (await succeeds(world, advice.command));
  return works ? advice : { ...advice, command: null };
}
