import type { World } from '../../world/world';
import type { LabCatalogue, LabPort, SimulationFactory } from '../ports';
import type { KnownEnds } from '../steps/known-ends';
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
