import { hasLastingChange } from '../../explain/work/lasting-change';
import type { Runtime } from '../../kernel/runtime';
import type { World } from '../../world/world';
import type { Moment } from '../replay/input-log';
import type { Checkpoint, Checkpoints } from './checkpoints';

/**
 * Makes the present world an undo step as soon as a typed command changes something. Only the command's own transactions
 * count, since the cluster goes on working while the user looks at it. Call it at each Enter.
 */
export function checkpointOnChange(runtime: Runtime, checkpoints: Checkpoints, moment?: Moment): void {
  const { world } = runtime;
  const known = checkpoints.newest;
  /** A step that was made since, such as a fault's, already leads back to before the change. */
  const isCovered = (step: Checkpoint | null) =>
    step !== null && step !== known && step.world.sequence > world.sequence;
  runtime.onTransaction = (before, cause) => {
    if (!hasLastingChange(before, runtime.world)) return;
    const label = commandOf(before, cause);
    if (label === undefined) return;
    runtime.onTransaction = undefined;
    if (!isCovered(checkpoints.newest)) checkpoints.push(label, world, moment);
  };
}

/** Undefined for the work of a daemon or an agent. */
function commandOf({ history }: World, cause: number): string | undefined {
  const entry = history.findLast(({ id }) => id === cause);
  return entry?.kind === 'command.typed' ? `${entry.machine}# ${entry.facts.line}` : undefined;
}
