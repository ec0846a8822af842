import { changedMachines } from '../../kernel/changed-machines';
import { record } from '../../kernel/history';
import type { Reaction } from '../../kernel/kernel';
import { plain } from '../../kernel/plain';
import type { Danger, Watch } from '../../world/danger';
import type { HistoryEntry, HistoryKind } from '../../world/history';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

export type Found = Omit<Danger, 'entry'>;

/** History entry kinds that change where a resource runs. */
export const MOVES: readonly HistoryKind[] = ['resource.started', 'resource.stopped', 'resource.migrated'];

interface WatcherSpec {
  readonly kind: Danger['kind'];
  find(world: World): Found[];
  /** Whether a machine has changed in some further way that this watcher cares about. */
  differs?(then: Machine, now: Machine): boolean;
  /** Updates any state that `find` needs. */
  follow?(draft: World, before: World): void;
}

/**
 * Builds a reaction that records in the history when a safety violation begins and ends. It checks only after changes
 * to power, quorum, mounts or resource placement. Each watcher loads with the family that makes its violation possible.
 */
export function watcher({ kind, find, differs, follow }: WatcherSpec): Reaction {
  return {
    concerns(before, after) {
      if (before.history !== after.history && newEntries(before, after).some(({ kind }) => MOVES.includes(kind)))
        return true;
      return changedMachines(before, after).some(
        ({ old, now }) => !old || hasRelevantChange(old, now) || differs?.(old, now),
      );
    },
    react(draft, before) {
      follow?.(draft, before);
      const world = plain(draft);
      const found = find(world);
      const standing = world.watch?.standing ?? [];
      const own = standing.filter((danger) => danger.kind === kind);
      const ended = own.filter(({ what }) => !found.some((each) => each.what === what));
      const begun = found.filter(({ what }) => !own.some((each) => each.what === what));
      if (ended.length + begun.length === 0) return;
      for (const { what, machines, entry } of ended)
        record(draft, 'danger.over', machines[0] ?? null, { of: kind, what, since: entry });
      watchOf(draft).standing = [
        ...standing.filter((danger) => !ended.includes(danger)),
        ...begun.map((each) => ({ ...each, entry: report(draft, each) })),
      ];
    },
  };
}

export function watchOf(draft: World): Watch {
  draft.watch ??= { active: {}, standing: [] };
  return draft.watch;
}

function report(draft: World, { kind, what, machines }: Found): number {
  return record(draft, `danger.${kind}`, machines[0] ?? null, { what, machines: [...machines] });
}

function hasRelevantChange(then: Machine, now: Machine): boolean {
  return then.corosync?.quorum !== now.corosync?.quorum || then.power !== now.power || then.mounts !== now.mounts;
}

export function newEntries(before: World, after: World): HistoryEntry[] {
  const { history } = after;
  let from = history.length;
  while (from > 0 && (history[from - 1] as HistoryEntry).id >= before.sequence) from--;
  return history.slice(from);
}

/** Whether a machine's processes are executing. */
export function isUp({ power }: Machine): boolean {
  return power === 'running' || power === 'stopping';
}
