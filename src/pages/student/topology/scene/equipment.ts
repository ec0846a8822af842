/** What stands in the scene, and in which order. Only the configuration decides it, so that no fault moves a machine. */
import type { PublicView } from '../../../../engine/view';
import { byName } from '../../../../views/by-name';
import type { MachineView } from '../../../../views/cluster-view';
import type { DiskView } from '../../../../views/disk-view';
import type { RemoteView } from '../../../../views/site-view';
import { groupByPartition, type Partition } from '../../../shared/state/cluster';
import { NOTHING_PLANNED, type Plan } from '../../outline/tally';

export interface Equipment {
  readonly key: string;
  /** `witness`: a quorum device or an arbitrator. `spare`: it has no part in anything. */
  readonly kind: 'node' | 'array' | 'witness' | 'spare';
  /** Absent if it is only planned, and for an array of disks that the hypervisor or the cluster serves. */
  readonly machine?: MachineView;
  /** The cluster that it is configured for. */
  readonly site?: string;
  readonly partition?: Partition;
  readonly remote?: RemoteView;
  readonly disks?: readonly DiskView[];
}

/** Equipment that stays together. `planned`: the machines that the lab makes cluster nodes. */
export interface Section {
  readonly kind: 'cluster' | 'planned' | 'standalone' | 'support';
  readonly equipment: readonly Equipment[];
}

type Server = Equipment & { readonly machine: MachineView };

function serversOf(view: PublicView): Server[] {
  const { partitions } = groupByPartition(view);
  const remotes = view.sites.flatMap(({ site, remotes }) => remotes.map((remote) => ({ ...remote, site })));
  const guests = Object.values(view.machines).filter(({ kind }) => kind === 'guest');

  return guests.map((machine) => {
    const { name, roles = [] } = machine;
    const remote = remotes.find((each) => each.machine === name);
    const site = remote?.site ?? machine.cluster?.site ?? machine.site;
    const server = { key: name, machine };
    if (!site && roles.includes('target')) return { ...server, kind: 'array' };
    if (!site && (roles.includes('qnetd') || roles.includes('arbitrator'))) return { ...server, kind: 'witness' };

    const member = remote?.state === 'offline' || remote?.state === 'unclean' ? null : (remote?.host ?? name);
    const partition = partitions.find(({ members }) => members.some((each) => each.name === member));
    return { ...server, kind: 'node', site, remote, partition };
  });
}

const inOrder = (servers: readonly Server[]): Server[] =>
  servers.toSorted((a, b) => Number(!!a.remote) - Number(!!b.remote) || byName(a.machine, b.machine));

/** The quorum devices and the arrays, whether they exist or are planned. */
function supportOf(view: PublicView, servers: readonly Server[], plan: Plan): Equipment[] {
  const witnesses: Equipment[] = inOrder(servers.filter(({ kind }) => kind === 'witness'));
  if (plan.hasVote && witnesses.length === 0) witnesses.push({ key: 'planned witness', kind: 'witness' });

  const targets = inOrder(servers.filter(({ kind }) => kind === 'array'));
  // Disks that nobody serves stay in the array that has stopped serving.
  const stopped = targets.find(({ key }) => view.disks.every(({ server }) => server !== key));
  const homeOf = ({ server }: DiskView) => (server === '' ? stopped : targets.find(({ key }) => key === server));
  const arrays = targets.map(
    (target): Equipment => ({ ...target, disks: view.disks.filter((disk) => homeOf(disk) === target) }),
  );
  const disks = view.disks.filter((disk) => !homeOf(disk));
  if (disks.length > 0 || (plan.luns > 0 && arrays.length === 0))
    arrays.push({ key: 'shared disks', kind: 'array', disks });

  return [...witnesses, ...arrays];
}

export function sectionsOf(view: PublicView, plan: Plan = NOTHING_PLANNED): Section[] {
  const servers = serversOf(view);
  const sites = [...new Set(inOrder(servers).flatMap(({ site }) => site || []))];
  const outside = servers.filter(({ kind, site }) => kind === 'node' && !site);
  // A lab's world lists the machines that are meant for the cluster first.
  const planned = outside.slice(0, plan.nodes);
  const rest = inOrder(outside.slice(plan.nodes));

  const hasRole = ({ machine }: Server) =>
    machine.roles !== undefined || view.roles.copies.some((copy) => copy.machine === machine.name);
  // Until something has been built, any machine may be the one that is worked on.
  const isBare = sites.length + planned.length === 0 && !rest.some(({ machine }) => machine.roles?.includes('drbd'));
  const standalone = rest.filter((server) => isBare || hasRole(server));
  const spares = rest.filter((server) => !standalone.includes(server));
  const unbuilt = Array.from({ length: plan.machines }, (_, at): Equipment => ({ key: `planned ${at}`, kind: 'node' }));

  const support = supportOf(view, servers, plan);
  const arbitrators = support.filter(({ machine }) => machine?.roles?.includes('arbitrator'));

  const sections: Section[] = [
    ...sites.map(
      (site): Section => ({ kind: 'cluster', equipment: inOrder(servers.filter((each) => each.site === site)) }),
    ),
    { kind: 'support', equipment: arbitrators },
    { kind: 'planned', equipment: inOrder(planned) },
    { kind: 'standalone', equipment: [...standalone, ...unbuilt] },
    {
      kind: 'support',
      equipment: [
        ...spares.map((spare): Equipment => ({ ...spare, kind: 'spare' })),
        ...support.filter((each) => !arbitrators.includes(each)),
      ],
    },
  ];
  return sections.filter(({ equipment }) => equipment.length > 0);
}
