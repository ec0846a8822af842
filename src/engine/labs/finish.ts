import { awaitsGrading } from '../../lab/grading/display';
import { finishWork } from '../../simulation/deadline';
import type { EngineContext } from '../context';

/** Ends the work in a lab that is graded at its end. It is logged like any other action. */
export function finish(engine: EngineContext): Promise<null> {
  return engine.act(() => {
    const display = engine.labSession.lab?.display?.(engine.world);
    const { isSealed, phase } = engine.policy;
    const isOpen = display && (awaitsGrading(display) || (isSealed && !display.isOver));
    if (!isOpen || phase === 'locked' || engine.examClock.withheld) return null;
    engine.checkpoint('lab finish');
    engine.timeline.log.write({ kind: 'finish' });
    engine.simulation.runtime.transact(finishWork);
    return null;
  });
}
