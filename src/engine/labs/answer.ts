import { recordAnswer, spentTries } from '../../simulation/answers';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';

/** Records an answer from the lab panel. Like any other action, it is logged and can be undone. */
export function answer(engine: EngineContext, goal: string, text: string): Promise<null> {
  return engine.act(() => {
    // The right answer may have been given a moment ago, and not be latched yet.
    if (engine.labSession.lab?.latchedGoalsMet(engine.world).includes(goal)) return null;
    engine.checkpoint(`lab answer ${goal}`);
    give(engine, goal, text);
    return null;
  });
}

/** Gives the wrong answers of the world `left` again, so that undo, a fork or a reset brings back no tries. */
export function keepSpentTries(engine: EngineContext, left: World): void {
  for (const { goal, text } of spentTries(left, engine.world)) give(engine, goal, text);
}

function give({ labSession, timeline, simulation }: EngineContext, goal: string, text: string): void {
  const asked = labSession.lab?.goals.find(({ id }) => id === goal);
  if (!asked) return;
  timeline.log.write({ kind: 'answer', goal, text });
  simulation.runtime.transact((world) => recordAnswer(world, asked, text));
}
