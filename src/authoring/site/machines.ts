/** Finds an exercise's machines, with their names and addresses. */

import { isIpv4 } from '../../network/addresses';
import { hostnameSetBy, listedNodes, operandHosts, rankOf, shortName } from '../guess/hosts';
import { ALL_NODES } from '../guess/prompt';
import { captures, isMentioned, unique } from '../patterns';
import { hostsLines, type NamedAddress, namedAddresses } from './addresses';
import { corosyncNodes } from './corosync-nodes';
import type { Source } from './source';

export interface Host {
  /** As a machine is called: short, and in lower case. */
  readonly name: string;
  /** All that the exercise calls it, without domains. */
  readonly aliases: string[];
  readonly addresses: NamedAddress[];
  /** The exercise needs it, but gives it no name. */
  readonly isAssumed?: boolean;
}

export const subnetOf = (address: string): string => address.replace(/\.\d+$/, '');

export const newHost = (written: string): Host => ({
  name: written.toLowerCase().replaceAll('_', '-'),
  aliases: [written],
  addresses: [],
});

/** The machine with a name or an address. */
export const findHost = (hosts: readonly Host[], word: string): Host | undefined =>
  hosts.find(({ aliases, addresses }) =>
    isIpv4(word)
      ? addresses.some(({ address }) => address === word)
      : aliases.some((alias) => alias.toLowerCase() === shortName(word).toLowerCase()),
  );

/** The nodes that some shown output of `pcs status` lists. */
export const shownNodes = ({ text }: Source): string[] =>
  captures(text, /\b(?:Online|OFFLINE): \[? ?([a-z][\w. -]*)/g)
    .flatMap((list) => list.trim().split(/ +/))
    .map(shortName);

const LINK_NAME = /[-_]?(hb|heartbeat|priv(ate)?|ring|link|cr|sync|repl|drbd|int|stor(age)?|san)(?=\d*$)/;

/** The machine that has this name on another network, as node1 has node1-hb. */
function ownerOf(name: string, address: string, hosts: readonly Host[]): Host | undefined {
  const elsewhere = hosts.filter(
    (host) => host.aliases[0] !== name && !host.addresses.some((each) => subnetOf(each.address) === subnetOf(address)),
  );
  const isOnNewNetwork = hosts.every(
    ({ addresses: [first] }) => !first || subnetOf(first.address) !== subnetOf(address),
  );
  return (
    elsewhere.find((host) =>
      new RegExp(`^${RegExp.escape(host.name)}[-_]?[a-z]{2}|[-_]${RegExp.escape(host.name)}$`, 'i').test(name),
    ) ??
    elsewhere.find(
      (host) =>
        isOnNewNetwork &&
        LINK_NAME.test(name) &&
        host.addresses.length > 0 &&
        rankOf(host.name) === (rankOf(name) ?? -1),
    )
  );
}

/** `nodes` are those that the author has stated. */
export function hostsOf(source: Source, nodes: readonly string[] = []): Host[] {
  const { entries, commands, prose, text } = source;
  const prompted = unique(entries.flatMap((entry) => entry.hosts.filter((host) => host !== ALL_NODES).map(shortName)));
  // A prompt shows the old name of a machine that is being renamed.
  const renamed = entries.flatMap((entry) => {
    const name = hostnameSetBy(entry.command);
    return name && entry.hosts.length === 0 ? shortName(name) : [];
  });
  const configured = corosyncNodes(text).flatMap(({ name }) => (name ? shortName(name) : []));
  const certain = [...nodes, ...listedNodes(commands), ...configured, ...prompted, ...renamed];
  const likely = [
    ...operandHosts(commands.flatMap((command) => [command, ...command.split('; ')])),
    ...shownNodes(source),
  ];

  const hosts: Host[] = [];
  const add = (name: string) => {
    // A prompt may show a longer host name than the cluster uses for that node.
    const node = listedNodes(commands).find((each) => name.startsWith(`${each}-`) && !prompted.includes(each));
    if (node && prompted.includes(name) && !findHost(hosts, name) && !listedNodes(commands).includes(name))
      findHost(hosts, node)?.aliases.push(name);

    const host = findHost(hosts, name) ?? newHost(name);
    if (!hosts.includes(host)) hosts.push(host);
    return host;
  };
  for (const named of namedAddresses(source, [...certain, ...likely])) {
    const names = named.names.map(shortName);
    const name = names.find((each) => prompted.includes(each)) ?? (names[0] as string);
    const host =
      findHost(hosts, name) ?? (prompted.includes(name) ? undefined : ownerOf(name, named.address, hosts)) ?? add(name);
    host.aliases.push(...names);
    if (!host.addresses.some(({ address }) => subnetOf(address) === subnetOf(named.address)))
      host.addresses.push(named);
  }
  for (const {
    command,
    hosts: [old],
  } of entries) {
    const name = shortName(hostnameSetBy(command) ?? '');
    if (!old || old === ALL_NODES || !name) continue;
    const known = findHost(hosts, name) ?? (certain.includes(name) ? add(name) : undefined);
    if (known && !findHost(hosts, old)) known.aliases.push(shortName(old));
  }

  const isDeclared = hosts.length > 1 || nodes.length > 1 || listedNodes(commands).length > 1;
  const otherNames = hostsLines(text).flatMap(({ names }) => names.map(shortName));
  // Where the machines are declared, a name that only a command has is a mistake.
  const credible = likely.filter((name) => !otherNames.includes(name) && (!isDeclared || isMentioned(prose, name)));
  for (const name of [...certain, ...credible]) add(name);
  return hosts;
}

/** The name with the domain that the exercise most often gives it. */
export function fullNameOf({ aliases: [name = ''] }: Host, text: string): string | undefined {
  const pattern = new RegExp(String.raw`(?<![\w.:/-])${RegExp.escape(name)}(?:\.[a-z][a-z0-9-]*)+`, 'g');
  const names = captures(text, pattern).filter(
    (each) => !/\.(conf|html?|service|sh|img|qcow2|xml|res|txt|log|key|pub|png|jpg)$/.test(each),
  );
  const countOf = (one: string) => names.filter((other) => other === one).length;
  return unique(names).sort((one, other) => countOf(other) - countOf(one))[0];
}
