import type { Cluster } from '../scheduler/model/cluster';
import type { Node } from '../scheduler/model/resource';

/** The worst value among a node's `#health…` attributes. */
export function nodeHealth(node: Node): 'green' | 'yellow' | 'red' {
  let worst: 'green' | 'yellow' | 'red' = 'green';
  for (const [name, value] of node.attributes) {
    if (!name.startsWith('#health')) continue;
    const lower = value.toLowerCase();
    if (lower === 'red') return 'red';
    if (lower === 'yellow') worst = 'yellow';
  }
  return worst;
}

/** A node's status text, such as `online`, `UNCLEAN (offline)` or `standby (with active resources)`. */
export function nodeStatus(node: Node, showHealth = true): string {
  const health = showHealth ? nodeHealth(node) : 'green';
  return health === 'green' ? presenceText(node) : `${presenceText(node)} (health is ${health.toUpperCase()})`;
}

/** The modes that take a node out of normal service. A node in both is shown in the first. */
export const NODE_MODES = ['standby', 'maintenance'] as const;

export const nodeMode = (node: Node) => NODE_MODES.find((mode) => node[mode]) ?? null;

/** Each condition's text for a node that is online, and for one that is not. */
const PRESENCE = {
  normal: ['online', 'OFFLINE'],
  maintenance: ['maintenance', 'OFFLINE (maintenance)'],
  standby: ['standby', 'OFFLINE (standby)'],
  pending: ['pending', 'pending'],
  unclean: ['UNCLEAN (online)', 'UNCLEAN (offline)'],
  uncleanPending: ['UNCLEAN (online)', 'UNCLEAN (pending)'],
} as const;

function conditionOf(node: Node): keyof typeof PRESENCE {
  if (node.pending) return node.unclean ? 'uncleanPending' : 'pending';
  return node.unclean ? 'unclean' : (nodeMode(node) ?? 'normal');
}

function presenceText(node: Node): string {
  const text = PRESENCE[conditionOf(node)][node.online ? 0 : 1];
  return text === 'standby' ? text + standbyRemark(node) : text;
}

function standbyRemark({ standby, active }: Node): string {
  if (standby === 'on-fail') return ' (on-fail)';
  return active.length > 0 ? ' (with active resources)' : '';
}

function kindPrefix(node: Node): string {
  if (node.kind === 'guest') return 'Guest';
  return node.kind === 'remote' ? 'Remote' : '';
}

/**
 * The lines of the node list. Nodes that are simply online or offline are grouped; every other node gets its own line.
 */
export function nodeListLines(
  cluster: Cluster,
  options: { hosts?: boolean; only?: (node: Node) => boolean } = {},
): string[] {
  const lines: string[] = [];
  const lists = new Map<string, string[]>();
  for (const node of cluster.nodes) {
    if (options.only && !options.only(node)) continue;
    const status = nodeStatus(node, cluster.options.nodeHealthStrategy !== 'none');
    const name = options.hosts ? nodeDisplayName(node) : node.name;
    const prefix = kindPrefix(node);
    if (status === 'online' || status === 'OFFLINE') {
      const list = prefix + (status === 'online' ? 'Online' : 'OFFLINE');
      // An offline guest node is omitted, because its container resource shows its state.
      if (node.kind === 'guest' && status === 'OFFLINE') continue;
      const names = lists.get(list);
      if (names) names.push(name);
      else lists.set(list, [name]);
    } else {
      lines.push(`${prefix}Node ${name}: ${status}`);
    }
  }
  for (const list of ['Online', 'OFFLINE', 'RemoteOnline', 'RemoteOFFLINE', 'GuestOnline']) {
    const names = lists.get(list);
    if (names) lines.push(`${list}: [ ${names.join(' ')} ]`);
  }
  return lines;
}

/** A guest is shown with the host that its container runs on: `guest@host`. */
export function nodeDisplayName(node: Node): string {
  const host = node.kind === 'guest' ? node.connection?.container?.status.activeOn[0] : null;
  return host ? `${node.name}@${host.name}` : node.name;
}
