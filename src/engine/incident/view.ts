/** One step of an incident as the topology draws it. */

import type { FencingEvent } from '../../incidents/story/events';
import { storyMessages } from '../../incidents/story/messages';
import type { ToldEvent } from '../../incidents/story/topics';
import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Node } from '../../pacemaker/scheduler/model/resource';
import type { ClusterView, MachineView, ResourceView } from '../../views/cluster-view';
import type { FenceReason, FenceView } from '../../views/machine-details';
import { cibStateOf } from '../../views/resources';
import type { RemoteView } from '../../views/site-view';
import { EMPTY_VIEW, type PublicView } from '../view';

const SITE = 'incident';

const REASONS: Partial<Record<FencingEvent['cause'], FenceReason>> = {
  'left-cluster': 'lost',
  'active-there': 'lost',
  'never-seen': 'unseen',
  'controller-lost': 'controller',
  'resource-failed': 'failure',
  requested: 'request',
  client: 'request',
  'no-quorum': 'quorum',
  'ticket-lost': 'ticket',
};

function stateOf({ online, unclean, pending, standby, maintenance }: Node): MachineView['state'] {
  if (unclean) return 'unclean';
  if (pending) return 'joining';
  if (!online) return 'running';
  return maintenance ? 'maintenance' : standby ? 'standby' : 'member';
}

/** `events` are those up to this step. */
function fenceOf(node: Node, events: readonly ToldEvent[], nameOf: (node: string) => string): { fence?: FenceView } {
  const last = events.findLast(
    (event) =>
      (event.kind === 'fencing' || (event.kind === 'node' && event.change === 'joined')) && event.node === node.name,
  );
  if (last?.kind !== 'fencing' || last.outcome.startsWith('no-')) return {};
  if (!node.unclean && (node.online || last.outcome !== 'done')) return {};
  const state = !node.unclean ? 'done' : last.outcome === 'failed' ? 'failed' : 'pending';
  const by = nameOf(last.by ?? last.decidedBy ?? 'DC');
  const action = last.action === 'off' ? 'off' : 'reboot';
  return { fence: { state, action, by, time: 0, reason: REASONS[last.cause] ?? null, resource: last.about ?? '' } };
}

/** A CIB knows nothing of networks, power or corosync's votes, so each node counts as one vote. */
export function stepView({ cluster }: SchedulerResult, events: readonly ToldEvent[]): PublicView {
  const nodes = cluster.nodes.filter(({ implied }) => !implied);
  const short = storyMessages.en.node;
  const areDistinct = new Set(nodes.map(({ name }) => short(name))).size === nodes.length;
  const nameOf = (name: string) => (areDistinct ? short(name) : name);
  const voters = nodes.filter(({ kind }) => kind === 'cluster');
  const members = voters.filter(({ online, pending }) => online || pending);
  const clusterViewOf = (node: Node): ClusterView => ({
    nodeId: node.index + 1,
    nodeName: node.name,
    site: SITE,
    ringId: '',
    members: members.map(({ name }) => nameOf(name)),
    quorate: cluster.hasQuorum,
    votes: members.length,
    expectedVotes: voters.length,
    quorum: (voters.length >> 1) + 1,
    dc: cluster.dc?.name ?? null,
    pacemaker: true,
  });
  const machines = nodes.map(
    (node): MachineView => ({
      name: nameOf(node.name),
      kind: 'guest',
      hostname: node.name,
      power: 'running',
      state: stateOf(node),
      nics: [],
      cluster: members.includes(node) ? clusterViewOf(node) : null,
      site: SITE,
      ...fenceOf(node, events, nameOf),
    }),
  );
  const remotes = nodes.flatMap((node): RemoteView[] => {
    if (node.kind !== 'remote' && node.kind !== 'guest') return [];
    const [state, host] = [stateOf(node), node.connection?.status.activeOn[0]];
    const isKnown = state === 'member' || state === 'standby' || state === 'maintenance' || state === 'unclean';
    return [
      {
        machine: nameOf(node.name),
        kind: node.kind,
        host: host ? nameOf(host.name) : null,
        state: isKnown ? state : 'offline',
      },
    ];
  });
  const { resources, hold } = cibStateOf(cluster);
  const views = resources.map(({ places, idle, ...resource }): ResourceView => {
    const machineOf = (node: string, host: string | null) =>
      nameOf(cluster.node(node)?.implied ? (host ?? node) : node);
    return {
      ...resource,
      site: SITE,
      places: places.map(({ node, host, ...place }) => ({ machine: machineOf(node, host), ...place })),
      idle: places.length > 0 ? null : idle,
    };
  });
  return {
    ...EMPTY_VIEW,
    machines: Object.fromEntries(machines.map((machine) => [machine.name, machine])),
    resources: Object.fromEntries(views.map((resource) => [resource.id, resource])),
    hold,
    locked: ['faults'],
    // The state of the links is unknown here.
    policy: { ...EMPTY_VIEW.policy, showsFaults: false },
    sites: [{ site: SITE, fencing: cluster.options.stonithEnabled ? null : 'off', tickets: [], remotes }],
  };
}
