import type { Engine } from '../engine';
import { stageOf } from '../replay/stage-of';
import { stateOf } from './lab-work';
import { gradeAttempts, keepResults, NO_NAME } from './results';

/** Stores the result of a lab as it is now. A work file has it from then on, unless a later one is as good. */
export async function keepResult(engine: Engine, lab: string): Promise<void> {
  const { factory, store } = engine.options;
  await engine.persistence.restore(engine.lab);

  const state = await stateOf(engine, lab);
  if (state)
    await keepResults(store, await gradeAttempts(engine, stageOf(engine, factory), lab, state, { name: NO_NAME }));
}
