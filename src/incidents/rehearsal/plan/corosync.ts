/** The copy's corosync.conf: the real one's timers, votes and links, as far as there is one. */
import {
  type ConfigSection,
  ConfigSyntaxError,
  type CorosyncConfig,
  formatCorosyncConf,
  newSection,
  parseCorosyncConf,
  sectionsOf,
  setValue,
  valuesUnder,
  valueUnder,
} from '../../../corosync/config';
import { nodeLabel } from '../../../corosync/nodes';
import { effectiveSettings } from '../../../corosync/settings';
import type { Node } from '../../../pacemaker/scheduler/model/resource';
import type { CorosyncNode } from '../../../world/corosync';
import { RehearsalError } from '../refusals';

export type ListedNode = CorosyncNode & { name: string };

export function readCorosyncConf(text: string): CorosyncConfig {
  try {
    return parseCorosyncConf(text);
  } catch (error) {
    if (error instanceof ConfigSyntaxError)
      throw new RehearsalError('bad-corosync', `${error.message}, line ${error.line}`);
    throw error;
  }
}

/** What `pcs cluster setup` writes. `expectedVotes` is for a cluster that has more votes than nodes. */
export function defaultConfig(members: number, expectedVotes?: number): CorosyncConfig {
  const totem = newSection('totem', [
    ['crypto_cipher', 'aes256'],
    ['crypto_hash', 'sha256'],
  ]);
  const quorum = newSection('quorum');
  if (expectedVotes !== undefined) setValue(quorum, 'expected_votes', String(expectedVotes));
  else if (members === 2) setValue(quorum, 'two_node', '1');
  return newSection('', [], [totem, quorum]);
}

const shortName = (name: string) => name.toLowerCase().replace(/\..*/, '');
const isNodeId = (id: string) => /^[1-9]\d{0,9}$/.test(id) && Number(id) < 2 ** 32;

/**
 * The node list under the CIB's names. A member that the list lacks has been removed from the cluster, unless it is
 * online. Without a list, as with multicast, it is the CIB's.
 */
export function nodeListOf(config: CorosyncConfig, members: readonly Node[]): ListedNode[] {
  const { nodes } = effectiveSettings(config);
  const unmatched = new Set(members);
  const take = (fits: (member: Node) => boolean) => {
    const member = [...unmatched].find(fits);
    if (member) unmatched.delete(member);
    return member;
  };
  const listed = nodes
    .map((node) => ({ node, member: take(({ name }) => name === nodeLabel(node)) }))
    .map(({ node, member }) => ({
      node,
      member:
        member ??
        take(({ name }) => shortName(name) === shortName(nodeLabel(node))) ??
        take(({ id }) => node.name === null && id === String(node.nodeId)),
    }));
  const missing = [...unmatched].find(({ online }) => online || unmatched.size === members.length);
  if (nodes.length > 0 && missing) throw new RehearsalError('other-corosync', missing.name);
  const all =
    nodes.length > 0
      ? listed
      : members.map((member) => ({ member, node: { nodeId: 0, name: null, addresses: { 0: member.name }, votes: 1 } }));
  return all.map(({ node, member }) => ({
    ...node,
    name: member?.name ?? nodeLabel(node),
    nodeId: member && isNodeId(member.id) ? Number(member.id) : node.nodeId,
  }));
}

/** Settings of totem that name keys, files or an addressing that the copy doesn't have. */
const LOCAL =
  /^(version|cluster_name|transport|key|keyfile|ip_version|rrp_\w+|nodeid|clear_node_high_bit|crypto_type)$/;
/** Settings of timers and votes are single words. Nothing else is copied, so neither is a secret. */
const isPlain = ([key, value]: [string, string]) =>
  /^\w+$/.test(key) && /^[\w. -]{1,64}$/.test(value) && !/pass|secret|key/.test(key);

export const quorumDeviceOf = (config: CorosyncConfig): string | undefined =>
  valueUnder(config, ['quorum', 'device'], 'model') &&
  (valueUnder(config, ['quorum', 'device', 'net'], 'host') ?? 'qnetd');

/** A tie-breaker is `lowest`, `highest` or a list of node ids. */
function renumbered([key, value]: [string, string], newIds: ReadonlyMap<number, number>): [string, string] {
  if (key !== 'auto_tie_breaker_node' && key !== 'tie_breaker') return [key, value];

  return [key, value.replace(/\b\d+\b/g, (id) => String(newIds.get(Number(id)) ?? id))];
}

/** `newIds` has the copy's id for each real one. `deviceHost` is where the copy has its quorum device. */
export function corosyncConfOf(
  config: CorosyncConfig,
  name: string,
  nodes: readonly ListedNode[],
  newIds: ReadonlyMap<number, number>,
  deviceHost: string | undefined,
): string {
  const plain = (...path: string[]) =>
    valuesUnder(config, path)
      .map((setting) => renumbered(setting, newIds))
      .filter(isPlain);
  const interfaces = sectionsOf(config, 'totem')
    .flatMap((totem) => sectionsOf(totem, 'interface'))
    .map(({ values }) => values.filter(isPlain).filter(([key]) => /^(linknumber|knet_\w+)$/.test(key)))
    .filter((values) => values.length > 0);
  const totem = newSection(
    'totem',
    [
      ['version', '2'],
      ['cluster_name', name],
      ['transport', 'knet'],
      ...plain('totem').filter(([key]) => !LOCAL.test(key)),
    ],
    interfaces.map((values) => newSection('interface', values)),
  );
  const quorum = newSection('quorum', plain('quorum'));
  setValue(quorum, 'provider', 'corosync_votequorum');
  if (deviceHost !== undefined) {
    const net = newSection('net', plain('quorum', 'device', 'net'));
    setValue(net, 'host', deviceHost);
    setValue(net, 'tls', 'off');
    for (const key of ['port', 'force_ip_version']) setValue(net, key, undefined);
    quorum.sections.push(newSection('device', plain('quorum', 'device'), [net]));
  }
  const logging = newSection('logging', [
    ['to_logfile', 'yes'],
    ['logfile', '/var/log/cluster/corosync.log'],
    ['to_syslog', 'yes'],
    ['timestamp', 'on'],
  ]);
  const hasVotes = nodes.some(({ votes }) => votes !== 1);
  const nodelist = newSection(
    'nodelist',
    [],
    nodes.map((node) => nodeSection(node, hasVotes)),
  );
  return formatCorosyncConf(newSection('', [], [totem, nodelist, quorum, logging]));
}

function nodeSection({ name, nodeId, addresses, votes }: ListedNode, hasVotes: boolean): ConfigSection {
  const section = newSection(
    'node',
    Object.entries(addresses).map(([link, address]) => [`ring${link}_addr`, address]),
  );
  section.values.push(['name', name], ['nodeid', String(nodeId)]);
  if (hasVotes) section.values.push(['quorum_votes', String(votes)]);
  return section;
}
