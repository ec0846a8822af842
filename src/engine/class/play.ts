import type { World } from '../../world/world';
import type { SimulationPort } from '../ports';
import type { InputAction } from '../replay/input-log';
import { ReplayError, replay, type Stage } from '../replay/replay';
import { RefusalError } from './refusal';
import { momentOf, type Run } from './run';

/** Somebody who watches a replay. */
export interface Spectator {
  see(world: World): void;
  hear?(deed: InputAction, world: World): void | Promise<void>;
  read?(terminal: number, data: string, world: World): void;
}

/** Plays a run for spectators. Throws RefusalError. */
export async function play(run: Run, stage: Stage, spectators: readonly Spectator[]): Promise<SimulationPort> {
  try {
    return await replay(momentOf(run), {
      ...stage,
      between(world) {
        for (const spectator of spectators) spectator.see(world);
      },
      async deed(deed, world) {
        for (const spectator of spectators) await spectator.hear?.(deed, world);
      },
      output(terminal, data, world) {
        for (const spectator of spectators) spectator.read?.(terminal, data, world);
      },
    });
  } catch (error) {
    throw error instanceof ReplayError ? new RefusalError('log', error.message) : error;
  }
}

/** Ends a replay in the student's own worker, which nobody can end from outside. */
export function timekeeper(): Spectator {
  const PATIENCE_MS = 60_000;
  const end = performance.now() + PATIENCE_MS;
  return {
    see() {
      if (performance.now() > end) throw new RefusalError('time');
    },
  };
}
