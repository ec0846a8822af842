/** The state of a node, from its `node_state`. */

import type { Element } from '../../../../world/xml';
import { childNamed } from '../../../../xml/walk';
import type { FenceCause } from '../../model/resource';
import { Role } from '../../model/role';
import { isTrue, parseBoolean } from '../../values/interval';
import type { NodeDraft } from '../configuration/nodes';
import type { Ledger } from './ledger';

interface Membership {
  /** `in_ccm`; null if it isn't there. */
  readonly member: boolean | null;
  readonly controller: boolean;
  readonly join: string;
  readonly expectedUp: boolean;
  readonly shutdown: boolean;
  readonly terminate: boolean;
}

type Verdict = 'online' | 'offline' | 'pending' | Exclude<FenceCause, { resource: unknown }>['kind'];
type Table = readonly (readonly [applies: (node: Membership) => boolean, verdict: Verdict])[];

/** In both tables the first row that applies decides. */
const WITH_FENCING: Table = [
  [(node) => node.shutdown && node.controller, 'online'],
  [(node) => node.shutdown, 'offline'],
  [(node) => node.member === null, 'never-seen'],
  [(node) => node.join === 'banned', 'membership-refused'],
  [(node) => !node.terminate && !node.expectedUp && !node.member && !node.controller, 'offline'],
  [(node) => !node.terminate && !node.expectedUp, 'pending'],
  [(node) => node.terminate && node.join === 'down' && !node.member && !node.controller, 'offline'],
  [(node) => !node.member, 'left-cluster'],
  [(node) => !node.controller, 'controller-lost'],
  [(node) => node.terminate, 'requested'],
  [(node) => node.join === 'member', 'online'],
  [(node) => node.join === 'pending' || node.join === 'down', 'pending'],
  [() => true, 'unknown-state'],
];

const WITHOUT_FENCING: Table = [
  [(node) => !node.member, 'offline'],
  [(node) => node.controller && node.join === 'member', 'online'],
  [(node) => node.controller || node.shutdown || !node.expectedUp, 'offline'],
  [() => true, 'unexpectedly-down'],
];

/** Reads the transient attributes, and what any node's attributes ask for. */
export function readAttributes(
  { configuration: { reader, options, nodes } }: Ledger,
  node: NodeDraft,
  state: Element,
): void {
  nodes.identify(node);
  const { attributes } = node;
  for (const [name, value] of reader.values(childNamed(state, 'transient_attributes'), 'instance_attributes'))
    attributes.set(name, value);
  const site = attributes.get('site-name') ?? options.configured.get('cluster-name');
  if (site !== undefined) attributes.set('#site-name', site);

  node.unseen = false;
  if (!node.needsReset) node.unclean = null;
  node.shuttingDown ||= (attributes.get('shutdown') ?? '0') !== '0';
  node.standby = isTrue(attributes.get('standby')) ? 'requested' : null;
  node.maintenance = isTrue(attributes.get('maintenance'));
  if (!node.connection) return;
  node.maintenance ||= node.connection.unmanaged !== null;
  node.toldMaintenance = Number(state.attributes.node_in_maintenance) > 0;
  node.fenced = node.kind === 'remote' && Number(state.attributes.node_fenced) > 0;
  // Without probes, only fencing could tell what runs on a remote node that was lost.
  const mayOptOut = node.kind === 'guest' || options.stonithEnabled;
  node.probesEnabled = !(mayOptOut && parseBoolean(attributes.get('resource-discovery-enabled')) === false);
}

export function readClusterNode(ledger: Ledger, node: NodeDraft, state: Element): void {
  const { options } = ledger.configuration;
  readAttributes(ledger, node, state);
  if (node.kind === 'ping') return;
  const { in_ccm: member, crmd, join = 'down', expected } = state.attributes;
  const terminate = node.attributes.get('terminate');
  const membership = {
    member: member === undefined ? null : isTrue(member),
    controller: crmd === 'online',
    join,
    expectedUp: (expected ?? 'down') !== 'down',
    shutdown: node.shuttingDown,
    terminate: isTrue(terminate) || Number(terminate) > 0,
  };
  const table = options.stonithEnabled ? WITH_FENCING : WITHOUT_FENCING;
  const verdict = table.find(([applies]) => applies(membership))?.[1] ?? 'offline';

  node.expectedUp = expected === 'member' && !node.shuttingDown;
  node.online = verdict === 'online' || (verdict !== 'offline' && options.stonithEnabled && membership.member === true);
  if (verdict === 'pending') Object.assign(node, { pending: true, standby: 'pending' });
  else if (verdict !== 'online' && verdict !== 'offline') ledger.fence(node, { kind: verdict });
  if (node.online && !ledger.hasQuorum && options.noQuorumPolicy === 'suicide')
    ledger.fence(node, { kind: 'no-quorum' });
}

/** A remote or guest node is up while its connection, its machine and the machine's host are sound. */
export function deriveFromConnection(node: NodeDraft): void {
  const { connection } = node;
  if (!connection) return;
  const machine = connection.container;
  const chain = machine ? [connection, machine] : [connection];
  const hosts = machine?.status.activeOn ?? [];
  const isHostLost = hosts.length === 1 && hosts.every((host) => !host.online && host.unclean);
  const isRunning = chain.every(({ status }) => status.role === Role.Started);
  const isSound = chain.every(({ status }) => !status.failed);

  node.online = isRunning && isSound && !isHostLost;
  if (machine?.status.failed || (isRunning && isSound && isHostLost)) node.needsReset = true;
  else if (isSound && !isRunning) node.needsReset = false;
  if (connection.targetRole === Role.Stopped || connection.status.roleLimit === Role.Stopped)
    node.shuttingDown ||= connection.status.role === Role.Started;
}
