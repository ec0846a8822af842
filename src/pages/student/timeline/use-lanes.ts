import { useMemo } from 'react';
import type { BranchHistories } from '../../../engine/protocol';
import type { PublicView } from '../../../engine/view';
import { matchesKind } from '../../../kernel/history-kinds';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useSession } from '../../shared/state/session';
import { type Lane, lanesOf } from './lane-model';

export interface BranchLanes {
  readonly present: readonly Lane[];
  readonly other: readonly Lane[] | null;
}

/** The lanes of both branches, for the machines that matter. */
export function useLanes({ present, other }: BranchHistories): BranchLanes {
  const machines = useSession((session) => session.view.machines);
  const { history, start } = present;
  // As text, so that the lanes are built again only when the set of machines changes.
  const names = useMemo(() => machinesInUse(machines, history, start).join(' '), [machines, history, start]);
  const quorate = Object.values(machines)
    .flatMap(({ name, cluster }) => (cluster?.quorate ? name : []))
    .join(' ');
  return useMemo(() => {
    const list = names.split(' ').filter(Boolean);
    return {
      present: lanesOf(list, present.history, present.end, undefined, quorate.split(' ')),
      other: other && lanesOf(list, other.history, other.end, other.start, quorate.split(' ')),
    };
  }, [names, quorate, present, other]);
}

/** Once there is a cluster, machines that take no part in it and to which nothing happens get no lane. */
function machinesInUse(machines: PublicView['machines'], history: readonly HistoryEntry[], start: Millis): string[] {
  const guests = Object.values(machines).filter(({ kind }) => kind === 'guest');
  const hasCluster = guests.some(({ site }) => site);
  const busy = new Set(
    history.flatMap(({ machine, kind, time }) =>
      time >= start && matchesKind(kind, ['command.*', 'fault.*', 'power.*']) ? machine : [],
    ),
  );
  return guests
    .filter(({ name, site, roles, state }) => !hasCluster || site || roles || state === 'member' || busy.has(name))
    .map(({ name }) => name);
}
