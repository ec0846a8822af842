import type {
  CorosyncNode,
  CorosyncSettings,
  InterfaceSettings,
  QuorumSettings,
  TotemSettings,
} from '../world/corosync';
import {
  type ConfigSection,
  type CorosyncConfig,
  lastValue,
  newSection,
  sectionsOf,
  valuesUnder,
  valueUnder,
} from './config';
import { loggingSettings } from './logging';
import { parseCount, quorumOptions } from './quorum-options';

/** Link numbers a nodelist may have: ring0_addr … ring7_addr. */
export const LINK_NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7] as const;

/** corosync's default values (corosync.conf(5)); times in ms. */
const DEFAULT = {
  token: 3000,
  tokenCoefficient: 650,
  retransmitsBeforeLoss: 4,
  consensusFactor: 1.2,
  join: 50,
  merge: 200,
  downcheck: 1000,
  sendJoin: 0,
  tokenWarning: 75,
  pongCount: 2,
  port: 5405,
  linkPriority: 1,
} as const;

export const defaultPort = (link: number): number => DEFAULT.port + link;

/**
 * Returns the settings of a corosync.conf with all defaults applied. Invalid values count as unset; `problems.ts`
 * reports them.
 */
export function effectiveSettings(config: CorosyncConfig): CorosyncSettings {
  const totem = (key: string) => valueUnder(config, ['totem'], key);
  const nodes = nodesOf(config);
  const crypto = cryptoOf(config);
  return {
    clusterName: totem('cluster_name') ?? '',
    transport: transportOf(totem('transport')),
    linkMode: totem('link_mode') ?? 'passive',
    nodes,
    totem: totemSettings(config, nodes),
    quorum: quorumSettings(config, nodes),
    crypto,
    configVersion: parseCount(totem('config_version')) ?? 0,
    logging: loggingSettings(config),
    entries: entriesOf(config),
  };
}

/** Numbers of the links that any node has an address for. */
export function linkNumbers(settings: CorosyncSettings): number[] {
  return LINK_NUMBERS.filter((link) => settings.nodes.some((node) => node.addresses[link] !== undefined));
}

function transportOf(value: string | undefined): CorosyncSettings['transport'] {
  return value === 'udp' || value === 'udpu' ? value : 'knet';
}

function cryptoOf(config: CorosyncConfig): CorosyncSettings['crypto'] {
  const totem = (key: string) => valueUnder(config, ['totem'], key);
  const secure = totem('secauth') === 'on';
  return {
    model: totem('crypto_model') ?? 'nss',
    cipher: totem('crypto_cipher') ?? (secure ? 'aes256' : 'none'),
    hash: totem('crypto_hash') ?? (secure ? 'sha256' : 'none'),
  };
}

function nodesOf(config: CorosyncConfig): CorosyncNode[] {
  return sectionsOf(config, 'nodelist')
    .flatMap((list) => sectionsOf(list, 'node'))
    .map(nodeOf);
}

function nodeOf(node: ConfigSection): CorosyncNode {
  const addresses: Record<string, string> = {};
  for (const link of LINK_NUMBERS) {
    const address = lastValue(node, `ring${link}_addr`);
    if (address !== undefined) addresses[link] = address;
  }
  return {
    nodeId: parseCount(lastValue(node, 'nodeid')) ?? 0,
    name: lastValue(node, 'name') ?? null,
    addresses,
    votes: parseCount(lastValue(node, 'quorum_votes')) ?? 1,
  };
}

function totemSettings(config: CorosyncConfig, nodes: readonly CorosyncNode[]): TotemSettings {
  const count = (key: string) => parseCount(valueUnder(config, ['totem'], key));
  // A timeout of 0 stands for its default.
  const given = (key: string) => count(key) || undefined;
  const coefficient = count('token_coefficient') ?? DEFAULT.tokenCoefficient;
  const token = (given('token') ?? DEFAULT.token) + Math.max(0, nodes.length - 2) * coefficient;
  const retransmits = given('token_retransmits_before_loss_const') ?? DEFAULT.retransmitsBeforeLoss;
  const tokenRetransmit = given('token_retransmit') ?? Math.floor(token / (retransmits + 0.2));
  return {
    token,
    consensus: given('consensus') ?? Math.floor(token * DEFAULT.consensusFactor),
    tokenRetransmit,
    hold: given('hold') ?? Math.floor(tokenRetransmit * 0.8 - 10),
    join: given('join') ?? DEFAULT.join,
    merge: given('merge') ?? DEFAULT.merge,
    downcheck: given('downcheck') ?? DEFAULT.downcheck,
    sendJoin: count('send_join') ?? DEFAULT.sendJoin,
    tokenWarning: count('token_warning') ?? DEFAULT.tokenWarning,
    retransmitsBeforeLoss: retransmits,
    interfaces: interfacesOf(config, nodes, token),
  };
}

function interfacesOf(config: CorosyncConfig, nodes: readonly CorosyncNode[], token: number) {
  const sections = sectionsOf(config, 'totem').flatMap((totem) => sectionsOf(totem, 'interface'));
  const interfaces: Record<string, InterfaceSettings> = {};
  for (const link of LINK_NUMBERS) {
    if (!nodes.some((node) => node.addresses[link] !== undefined)) continue;
    const own = sections.filter((each) => (parseCount(lastValue(each, 'linknumber')) ?? 0) === link);
    const section = newSection(
      'interface',
      own.flatMap(({ values }) => values),
    );
    const given = (key: string) => parseCount(lastValue(section, key));
    const pongCount = given('knet_pong_count') ?? DEFAULT.pongCount;
    const timeout = given('knet_ping_timeout');
    interfaces[link] = {
      port: given('mcastport') || defaultPort(link),
      pongCount,
      pingInterval: given('knet_ping_interval') ?? Math.floor(token / (pongCount * 2)),
      pingTimeout: timeout ?? Math.floor(token / pongCount),
      priority: given('knet_link_priority') ?? DEFAULT.linkPriority,
      transport: lastValue(section, 'knet_transport') === 'sctp' ? 'sctp' : 'udp',
    };
  }
  return interfaces;
}

function quorumSettings(config: CorosyncConfig, nodes: readonly CorosyncNode[]): QuorumSettings {
  const model = valueUnder(config, ['quorum', 'device'], 'model');
  return quorumOptions(
    (key) => {
      const path = ['quorum', ...key.split('.')];
      return valueUnder(config, path.slice(0, -1), path.at(-1) as string);
    },
    nodes,
    model === undefined ? {} : Object.fromEntries(valuesUnder(config, ['quorum', 'device', model])),
  );
}

/** Flattens corosync.conf into a list of cmap keys and values. */
function entriesOf(config: CorosyncConfig): CorosyncSettings['entries'] {
  const entries: CorosyncSettings['entries'] = [];
  let nodes = 0;
  const visit = (section: ConfigSection, prefix: string) => {
    for (const [name, value] of section.values) {
      // corosync ignores `ringnumber`, and stores it without the link's number.
      const key = `${name === 'ringnumber' ? prefix.replace(/\d+\.$/, '') : prefix}${name}`;
      entries.push(name.includes('.') ? { key, value, isText: true } : { key, value });
    }
    for (const [position, child] of section.sections.entries()) {
      if (prefix === 'nodelist.' && child.name === 'node') visit(child, `nodelist.node.${nodes++}.`);
      else if (prefix.startsWith('totem.interface.') && child.name === 'member')
        entries.push({ key: `${prefix}member.${position}`, value: lastValue(child, 'memberaddr') ?? '' });
      else if (prefix === 'totem.' && child.name === 'interface') {
        visit(child, `totem.interface.${parseCount(lastValue(child, 'linknumber')) ?? 0}.`);
      } else visit(child, `${prefix}${child.name}.`);
    }
  };
  visit(config, '');
  return entries.filter(({ key }) => !/^totem\.interface\.\d+\.linknumber$/.test(key));
}
