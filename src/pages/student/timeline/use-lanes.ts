import { useMemo } from 'react';
import type { BranchHistories, BranchHistory } from '../../../engine/protocol';
import type { BranchName, PublicView } from '../../../engine/view';
import { matchesKind } from '../../../kernel/history-kinds';
import type { Bar, MachineBar } from '../../../views/account/lanes/lane-view';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useSession } from '../../shared/state/session';
import { after, type Lane, lanesOf } from './lane-model';
import { serviceLane, servingOn } from './service-lane';
import { useTimers } from './use-timers';

export interface Branch {
  readonly machines: readonly Lane[];
  /** Empty if there is no service. */
  readonly service: readonly Bar[];
}

export interface BranchLanes {
  readonly present: Branch;
  readonly other: Branch | null;
}

/** A timer that was running when the engine was asked has gone on since. */
const continued = (timers: readonly MachineBar[], end: Millis) =>
  timers.map((bar) => (bar.isOpen ? { ...bar, to: Math.max(bar.to, Math.min(end, bar.timeout?.until ?? end)) } : bar));

/** The lanes of both branches, for the machines that matter. */
export function useLanes({ present, other, began, watchedSince }: BranchHistories): BranchLanes {
  const machines = useSession((session) => session.view.machines);
  const { history, start } = present;
  // As text, so that the lanes are built again only when the set of machines changes.
  const names = useMemo(() => machinesInUse(machines, history, start).join(' '), [machines, history, start]);
  const quorate = Object.values(machines)
    .flatMap(({ name, cluster }) => (cluster?.quorate ? name : []))
    .join(' ');
  const timers = useTimers();
  const accounts = useSession(({ view }) => view.accounts);
  const services = useSession(({ view }) => view.services);
  const resources = useSession(({ view }) => view.resources);
  // The lanes keep showing the user's own cluster while the topology plays a copy.
  const seenUntil = useSession(({ view: { past, playback } }) =>
    playback || past?.branch === 'other' ? null : (past?.time ?? present.end),
  );

  return useMemo(() => {
    const list = names.split(' ').filter(Boolean);
    const view = { services, resources };

    const branchOf = (name: BranchName, branch: BranchHistory, since: Millis): Branch => {
      const { history, end } = branch;
      const serving = servingOn(branch, view);
      const seen = name === 'present' && seenUntil !== null ? ([began, seenUntil] as const) : null;
      const bars = [...continued(timers[name], end), ...serving];
      // Before a reload, the history tells where the service ran, but not whether clients reached it.
      const watched = after(serving, watchedSince);
      return {
        machines: lanesOf(list, history, end, since, quorate.split(' '), bars),
        service: after(serviceLane({ accounts: accounts[name], serving: watched, view, seen, end }), since),
      };
    };

    return {
      present: branchOf('present', present, Number.NEGATIVE_INFINITY),
      other: other && branchOf('other', other, other.start),
    };
  }, [names, quorate, present, other, began, watchedSince, timers, accounts, services, resources, seenUntil]);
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
