/** Determines whether a node is online, from its `node_state` or from its connection resource's state. */

import type { Element } from '../../../../world/xml';
import { childNamed } from '../../../../xml/walk';
import { hasController, isMember } from '../../../cib/node-state';
import type { FenceCause, Node, Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import { isTrue } from '../../values/interval';
import type { NodeDraft } from '../configuration/nodes';
import type { Ledger } from './ledger';

interface Signs {
  /** Whether the node is a corosync member; null if `in_ccm` is not set. */
  readonly member: boolean | null;
  readonly controller: boolean;
  readonly join: string;
  readonly expected: boolean;
  readonly shutdown: boolean;
  readonly terminate: boolean;
}

type Unclean = Exclude<FenceCause, { resource: unknown }>['kind'];

/** A node's state. A joining or unclean node counts as online while it is a corosync member. */
type Presence = 'online' | 'offline' | 'joining' | Unclean;

/** A decision table for a node's state. The first row whose conditions all match applies. */
type Table = readonly (readonly [Partial<Signs>, Presence])[];

const WITH_FENCING: Table = [
  [{ shutdown: true, controller: true }, 'online'],
  [{ shutdown: true }, 'offline'],
  [{ member: null }, 'never-seen'],
  [{ join: 'banned' }, 'membership-refused'],
  [{ expected: false, terminate: false, member: false, controller: false }, 'offline'],
  [{ expected: false, terminate: false }, 'joining'],
  [{ terminate: true, member: false, controller: false, join: 'down' }, 'offline'],
  [{ member: false }, 'left-cluster'],
  [{ controller: false }, 'controller-lost'],
  [{ terminate: true }, 'requested'],
  [{ join: 'pending' }, 'joining'],
  [{ join: 'down' }, 'joining'],
  [{ join: 'member' }, 'online'],
  [{}, 'unknown-state'],
];

const WITHOUT_FENCING: Table = [
  [{ member: true, controller: true, join: 'member' }, 'online'],
  [{ member: true, controller: false, expected: true }, 'unexpectedly-down'],
  [{}, 'offline'],
];

const isShutdownRequested = ({ attributes }: Node): boolean => (attributes.get('shutdown') ?? '0') !== '0';

function signsOf(node: Node, state: Element): Signs {
  const { in_ccm: member, join = 'down', expected } = state.attributes;
  const shutdown = isShutdownRequested(node);
  const terminate = node.attributes.get('terminate');
  return {
    member: member === undefined ? null : isMember(state),
    controller: hasController(state),
    join,
    expected: expected === 'member' && !shutdown,
    shutdown,
    terminate: isTrue(terminate) || Number(terminate) > 0,
  };
}

/**
 * Merges a node's transient attributes into its permanent ones, and reads its standby, maintenance and shutdown state.
 */
function readModes({ configuration: { reader, options, nodes } }: Ledger, node: NodeDraft, state: Element): void {
  const { attributes } = node;
  nodes.identify(node);
  for (const [name, value] of reader.values(childNamed(state, 'transient_attributes'), 'instance_attributes'))
    attributes.set(name, value);
  const site = attributes.get('site-name') ?? options.configured.get('cluster-name');
  if (site !== undefined) attributes.set('#site-name', site);
  if (isTrue(attributes.get('standby'))) node.standby = 'requested';
  node.maintenance = isTrue(attributes.get('maintenance'));
  node.shuttingDown ||= isShutdownRequested(node);
  node.unseen = false;
}

export function observeClusterNode(ledger: Ledger, node: NodeDraft, state: Element): void {
  const { options } = ledger.configuration;
  readModes(ledger, node, state);
  const signs = signsOf(node, state);
  node.expectedUp = signs.expected;
  if (node.kind === 'ping') return;

  const fits = (row: Partial<Signs>) => {
    for (const sign in row) if (row[sign as keyof Signs] !== signs[sign as keyof Signs]) return false;
    return true;
  };
  const presence = (options.stonithEnabled ? WITH_FENCING : WITHOUT_FENCING).find((row) => fits(row[0]))?.[1];
  if (!presence || presence === 'offline') return;
  node.online = presence === 'online' || (options.stonithEnabled && signs.member === true);
  if (presence === 'joining') Object.assign(node, { pending: true, standby: 'pending' });
  else if (presence !== 'online') ledger.fence(node, { kind: presence });
  if (node.online && !ledger.hasQuorum && options.noQuorumPolicy === 'suicide')
    ledger.fence(node, { kind: 'no-quorum' });
}

/** Derives a remote or guest node's state from its connection resource and container. */
export function readConnectionState(node: NodeDraft): void {
  const { connection } = node;
  if (!connection) return;
  const machine = connection.container;
  const carriers = machine ? [connection, machine] : [connection];
  const isConnected = connection.status.role === Role.Started;
  const hosts = machine ? connection.status.activeOn : [];
  const isHostLost =
    isConnected && hosts.length === 1 && hosts.every(({ online, unclean }) => !online && unclean !== null);
  node.online = !isHostLost && carriers.every(({ status }) => status.role === Role.Started && !status.failed);
  node.needsReset ||= isHostLost || machine?.status.failed === true;
  node.shuttingDown ||= isConnected && [connection.targetRole, connection.status.roleLimit].includes(Role.Stopped);
}

export function observeRemoteNode(ledger: Ledger, node: NodeDraft, state: Element): void {
  const { connection } = node;
  readConnectionState(node);
  readModes(ledger, node, state);
  node.toldMaintenance = Number(state.attributes.node_in_maintenance) > 0;
  node.maintenance ||= connection !== null && connection.unmanaged !== null;
  const discovery = node.attributes.get('resource-discovery-enabled');
  const mayGoUnprobed = node.kind === 'guest' || ledger.configuration.options.stonithEnabled;
  node.probesEnabled = discovery === undefined || isTrue(discovery) || !mayGoUnprobed;
}

/** Nothing can be stopped on a node that is down, so only fencing ends what is active there. */
export function noteActivityOnDownNode(ledger: Ledger, resource: Primitive, node: Node): void {
  const needsRecovery = !node.online && !node.maintenance && !resource.unmanaged;
  if (!needsRecovery) return;
  const cause = { kind: 'active-there', resource } as const;
  if (node.kind === 'guest') {
    ledger.markFailed(resource);
    ledger.fence(node, cause);
  } else if (ledger.configuration.options.stonithEnabled) {
    ledger.fence(node, { ...cause, isRevocable: node.connection?.status.failed === false });
  }
}
