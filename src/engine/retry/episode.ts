import type { Fault } from '../../faults/fault';
import { causesOf } from '../../kernel/history';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Checkpoint } from '../timeline/checkpoints';

export type Action = { readonly fault: Fault } | { readonly machine: string; readonly command: string };

/** A fault as the learner caused it, with the faults and repairs that followed while the cluster dealt with it. */
export interface Episode {
  readonly start: World;
  readonly steps: readonly { readonly after: Millis; readonly action: Action }[];
}

function faultOf({ moment }: Checkpoint): Fault | undefined {
  const deed = moment?.branch.entries[moment.entries]?.deed;
  return deed?.kind === 'fault' ? deed.request : undefined;
}

function commandBehind(history: readonly HistoryEntry[], fault: number): Action | undefined {
  const typed = causesOf({ history }, fault).find(({ kind }) => kind === 'command.typed');
  return typed?.kind === 'command.typed' && typed.machine
    ? { machine: typed.machine, command: typed.facts.line }
    : undefined;
}

/** `fault` is the id of the fault's history entry, and `until` the end of the incident. */
export function episodeOf(
  checkpoints: readonly Checkpoint[],
  history: readonly HistoryEntry[],
  fault: number,
  until: Millis,
): Episode | undefined {
  const at = checkpoints.findLastIndex(({ world }) => world.sequence <= fault);
  const first = checkpoints[at];
  const injected = first && faultOf(first);
  const action = injected ? { fault: injected } : commandBehind(history, fault);
  if (!first || !action) return undefined;

  const later = checkpoints.slice(at + 1).flatMap((checkpoint) => {
    const next = checkpoint.world.now <= until && faultOf(checkpoint);
    return next ? { after: checkpoint.world.now - first.world.now, action: { fault: next } } : [];
  });
  return { start: first.world, steps: [{ after: 0, action }, ...later] };
}
