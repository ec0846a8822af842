import type { LabSession } from '../labs/lab-session';
import type { SimulationFactory } from '../ports';
import type { StartWorlds } from '../worlds/start-worlds';
import type { Stage } from './stage';

/** A stage with an engine's own start worlds and labs. Replays on it leave the engine's present world alone. */
export function stageOf(
  { startWorlds, labSession }: { startWorlds: StartWorlds; labSession: Pick<LabSession, 'catalogue' | 'load'> },
  factory: SimulationFactory,
): Stage {
  const stage: Stage = {
    factory,
    labs: labSession.catalogue,
    start: async (start) =>
      start.earlier ? (await import('../steps/carried-start')).carriedStart(stage, start) : startWorlds.make(start),
    lab: async ({ lab }) =>
      lab && labSession.catalogue.labs.some(({ id }) => id === lab.id) ? labSession.load(lab.id) : null,
  };
  return stage;
}
