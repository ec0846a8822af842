import type { Runtime } from '../../kernel/runtime';
import type { TerminalPort } from '../ports';

const TICK_MS = 1_000;

/**
 * Moves a lab's deadline on while a command waits. The clock fast-forwards then, and one command that hangs would use up an hour
 * of the limit in seconds. It runs inside the simulation, so that a replay arrives at the same deadline.
 */
export function refundWaits(runtime: Runtime, terminals: readonly Pick<TerminalPort, 'state'>[]): void {
  runtime.spawn('free waits', async (task) => {
    while (!runtime.world.lab?.handedIn) {
      await task.sleep(TICK_MS);
      const states = terminals.map(({ state }) => state);
      if (!states.includes('work') || states.includes('realtime')) continue;
      runtime.transact(({ lab }) => {
        if (lab?.deadline !== undefined) lab.deadline += TICK_MS;
      });
    }
  });
}
