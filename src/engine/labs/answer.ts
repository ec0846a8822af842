import { recordAnswer } from '../../lab/grading/answers';
import type { Engine } from '../engine';

/** Records an answer from the lab panel. Like any other action, it is logged and can be undone. */
export function answer(engine: Engine, goal: string, text: string): Promise<null> {
  return engine.act(() => {
    const { log } = engine.timeline;
    engine.persistence.checkpoints.push(`lab answer ${goal}`, engine.world, log.moment);
    log.write({ kind: 'answer', goal, text });
    engine.simulation.runtime.transact((world) => recordAnswer(world, goal, text));
    return null;
  });
}
