import { hasLastingChange } from '../../explain/work/lasting-change';
import type { Runtime } from '../../kernel/runtime';
import type { World } from '../../world/world';
import type { Moment } from '../replay/input-log';
import type { Checkpoint, Checkpoints } from './checkpoints';

/** What a typed line has changed so far. */
export interface Change {
  readonly machine: string;
  readonly line: string;
  readonly before: World;
  readonly after: World;
}

/**
 * Makes the present world an undo step as soon as a typed command changes something. Only the command's own transactions
 * count, since the cluster goes on working while the user looks at it. Call it at each Enter. `onChange` hears of every
 * such transaction.
 */
export function checkpointOnChange(
  runtime: Runtime,
  checkpoints: Checkpoints,
  moment?: Moment,
  onChange?: (change: Change) => void,
): void {
  const { world } = runtime;
  const known = checkpoints.newest;
  /** A step that was made since, such as a fault's, already leads back to before the change. */
  const isCovered = (step: Checkpoint | null) =>
    step !== null && step !== known && step.world.sequence > world.sequence;
  /** The world before each command's first change. Pasted lines are several commands with one Enter. */
  const starts = new Map<number, World>();
  runtime.onTransaction = (before, cause) => {
    if (!hasLastingChange(before, runtime.world)) return;
    const entry = before.history.findLast(({ id }) => id === cause);
    // Anything else is the work of a daemon or an agent.
    if (entry?.kind !== 'command.typed') return;
    const [machine, { line }] = [String(entry.machine), entry.facts];
    if (starts.size === 0 && !isCovered(checkpoints.newest)) checkpoints.push(`${machine}# ${line}`, world, moment);
    const start = starts.get(cause) ?? before;
    starts.set(cause, start);
    if (onChange) onChange({ machine, line, before: start, after: runtime.world });
    else runtime.onTransaction = undefined;
  };
}
