import type { World } from '../../world/world';
import type { SimulationPort } from '../ports';
import { type PendingWork, pendingWorkIn } from './pending-work';

/** Follows a replay, to tell what its end leaves unfinished. */
export class PendingWorkObserver {
  #simulation: SimulationPort | undefined;
  #pendingAtFinish: PendingWork[] | undefined;

  /** What was still under way when the work was finished, or else is now. */
  get pendingWork(): PendingWork[] {
    return this.#pendingAtFinish ?? pendingWorkIn(this.#simulation?.processes);
  }

  onSimulation(simulation: SimulationPort): void {
    this.#simulation = simulation;
  }

  onWorld(world: World): void {
    this.#pendingAtFinish = world.lab?.handedIn && this.pendingWork;
  }
}
