import { RELEASE } from '../../kernel/release';
import { dropWaivers, keptBehaviours } from '../../simulation/migration/kept-behaviours';
import type { Engine } from '../engine';

/** Ends the world's earlier behaviour as an undo step, forking first if the past is displayed. A lab's grade relies on it. */
export async function switchToCurrentBehaviour(engine: Engine): Promise<void> {
  if (engine.lab === null && engine.timeline.shown) await engine.fork();

  await engine.act(() => {
    const { world, timeline, simulation } = engine;
    if (world.lab || keptBehaviours(world).length === 0) return;

    engine.checkpoint('current behaviour');
    timeline.log.write({ kind: 'current-behaviour' });
    simulation.runtime.transact((draft) => dropWaivers(draft, RELEASE));
  });
}
