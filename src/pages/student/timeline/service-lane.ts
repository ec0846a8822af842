import { outagesSince } from '../../../analysis/judge/downtime';
import type { BranchHistory } from '../../../engine/protocol';
import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import type { Account } from '../../../views/account/account-view';
import type { Bar, MachineBar } from '../../../views/account/lanes/lane-view';
import { type Served, serviceBars, servingBars } from '../../../views/account/lanes/service';
import type { Millis } from '../../../world/time';

type Services = Pick<PublicView, 'services' | 'resources'>;

/** The services that run in one place. One that has never worked serves nobody, wherever it runs. */
function servedIn({ services, resources }: Services): Served[] {
  return services.flatMap(({ id, problem, downSince }) => {
    const resource = entryOf(resources, id);
    const isEverywhere = resource?.kind === 'clone' && !resource.promotable;
    if (!resource || isEverywhere || (problem && downSince === null)) return [];

    return { primitive: resource.parts.at(-1) ?? resource.primitive ?? id, isPromotable: resource.promotable };
  });
}

/** Where the services ran on a branch. */
export function servingOn({ history, end }: BranchHistory, view: Services): MachineBar[] {
  const machines = new Map(
    history.flatMap(({ kind, facts, machine }) => (kind === 'pacemaker.joined' ? [[facts.node, machine]] : [])),
  );
  const machineOf = (node: string) => machines.get(node) ?? node.replace(/\..*/, '');

  return servedIn(view).flatMap((served) => servingBars(served, history, end, machineOf));
}

interface ServiceSources {
  readonly accounts: readonly Account[];
  readonly serving: readonly MachineBar[];
  readonly view: Services;
  /** The range in which the view's own outages count. They include planned stops, which have no account. */
  readonly seen: readonly [from: Millis, to: Millis] | null;
  readonly end: Millis;
}

/** All services share one lane, which names a machine only if there is just one service. */
export function serviceLane({ accounts, serving, view, seen, end }: ServiceSources): Bar[] {
  const stops = view.services.flatMap((service) =>
    seen ? outagesSince([service], ...seen).map((outage) => ({ ...outage, id: service.id })) : [],
  );
  const isSingle = servedIn(view).length === 1;

  return serviceBars(accounts, serving, end, stops).map((bar) => {
    if (bar.kind === 'serving') return isSingle ? bar : { ...bar, subject: undefined };
    if (bar.kind !== 'down') return bar;

    const missed = stops.filter(({ from, to }) => from < bar.to && to > bar.from).map(({ id }) => id);
    return { ...bar, subject: [...new Set(missed)].join(', ') };
  });
}
