import type { World } from '../../world/world';
import type { LabSession } from '../labs/lab-session';
import type { LabCatalogue, LabPort, SimulationFactory } from '../ports';
import type { KnownEnds } from '../steps/known-ends';
import type { StartWorlds } from '../worlds/start-worlds';
import type { Start } from './input-log';

/** What a replay needs from its surroundings. */
export interface Stage {
  readonly labs: LabCatalogue;
  readonly factory: SimulationFactory;
  /** Builds a start world. */
  readonly start: (start: Start) => Promise<World>;
  /** The lab that a world belongs to. */
  readonly lab: (world: World) => Promise<LabPort | null>;
  /** For a lab with steps. By default, a few are kept in memory. */
  readonly ends?: KnownEnds;
  /** An earlier part of such a lab has been replayed, so the next gets a time limit of its own. */
  readonly onPartReplayed?: () => void;
}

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
