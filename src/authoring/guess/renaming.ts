import type { Entry } from './entries';
import { listedBeside, listedNodes, operandHosts, rankOf, relativesIn, shortName } from './hosts';
import { ALL_NODES } from './prompt';

/** How an author's machines and addresses become Quorate's. */
export interface Renaming {
  /** By the short names that the author uses. */
  readonly machines: ReadonlyMap<string, string>;
  /** The machines that "all nodes" stands for, as far as the exercise tells. */
  readonly nodes: readonly string[];
  /** Old and new, for the author to check. */
  readonly changes: readonly (readonly [string, string])[];
  /** The exercise with the new names, line for line. */
  readonly text: string;
}

const NODES = ['node1', 'node2', 'node3', 'node4'];
const ADDRESSES = new Map([...NODES, 'qdevice'].map((name, at) => [name, `192.168.90.1${at + 1}0`]));
const SUBNET = '192.168.90.';
/** The nodes have a card in each. */
const OWN_SUBNETS = /^192\.168\.(90|122)\./;
const ADDRESS = /(?<![\d.])\d{1,3}(?:\.\d{1,3}){3}(?![\d]|\.\d)/g;

/** Hosts have such names, but so have other things in a text. */
const ROLES =
  /^(storage|target|initiator|server|client|host|node|cluster|master|slave|primary|secondary|backup|first|second|one|two|web|db|san|nas|quorum|admin|workstation)$/i;

/** A machine that only serves disks or votes, or only asks, has a place of its own. */
function roleOf(host: string, entries: readonly Entry[]): string | undefined {
  const commands = entries.filter(({ hosts }) => hosts.map(shortName).includes(host)).map(({ command }) => command);
  const types = (pattern: RegExp) => commands.some((command) => pattern.test(command));
  if (types(/pcs qdevice /)) return 'qdevice';
  if (types(/\btargetcli\b/) && !types(/\bpcs /)) return 'node4';
  const isOutsider =
    commands.length > 0 && commands.every((command) => /^(sudo )?(virsh|virt-|curl|wget|ping|ssh)/.test(command));
  return isOutsider && !/\d$/.test(host) ? 'host' : undefined;
}

function machinesFor(
  entries: readonly Entry[],
  listed: readonly string[],
  others: readonly string[],
): Map<string, string> {
  const hosts = [...new Set([...listed, ...others.toSorted()])];
  const machines = new Map<string, string>();
  const isFree = (name: string) => ![...machines.values()].includes(name);
  const give = (choose: (host: string) => string | undefined) => {
    for (const host of hosts) {
      const name = machines.has(host) ? undefined : choose(host);
      if (name !== undefined && (isFree(name) || name === 'host')) machines.set(host, name);
    }
  };
  give((host) => ([...ADDRESSES.keys(), 'host'].includes(host) ? host : undefined));
  give((host) => (listed.includes(host) ? undefined : roleOf(host, entries)));
  give((host) => NODES[rankOf(host) ?? -1]);
  give(() => NODES.find(isFree));
  return machines;
}

function addressesFor(
  text: string,
  commands: readonly string[],
  machines: ReadonlyMap<string, string>,
): Map<string, string> {
  const addresses = new Map<string, string>();
  const assign = (address: string | undefined, machine: string | undefined) => {
    const own = ADDRESSES.get(machine ?? '');
    if (address && own && !addresses.has(address) && ![...addresses.values()].includes(own))
      addresses.set(address, own);
  };
  // A line of /etc/hosts, a row of a table or `addr=` pairs a name with an address.
  for (const piece of text.split(/\n|\\n|[,;.] | and /)) {
    const named = [...machines].filter(([host]) =>
      new RegExp(`(?<![\\w-])${RegExp.escape(host)}(?![\\w-])`).test(piece),
    );
    const found = piece.match(ADDRESS) ?? [];
    const isPair = named.length === 1 && found.length === 1 && !/\bip=|@|# |\$ |virtual|vip|가상|\binet\b/i.test(piece);
    if (isPair && !commands.some((command) => command.includes(`ip=${found[0]}`))) assign(found[0], named[0]?.[1]);
  }
  for (const command of commands) {
    for (const [, host = '', address] of command.matchAll(/(\S+) addr=([\d.]+)/g))
      assign(address, machines.get(shortName(host)));
    assign(/iscsiadm .*(?:-p|--portal)[ =]([\d.]+)/.exec(command)?.[1], 'node4');
    assign(/quorum device add .*host=([\d.]+)/.exec(command)?.[1], 'qdevice');
  }

  const virtual = commands.flatMap((command) => /IPaddr2? .*\bip=['"]?([\d.]+)/.exec(command)?.[1] ?? []);
  const subnetOf = (address: string) => address.replace(/\d+$/, '');
  const moved = new Set([...addresses.keys(), ...virtual.filter((each) => !OWN_SUBNETS.test(each))].map(subnetOf));
  moved.delete(SUBNET);
  const isTaken = (address: string) => [...ADDRESSES.values(), ...addresses.values()].includes(address);
  for (const address of new Set(text.match(ADDRESS))) {
    if (addresses.has(address) || !moved.has(subnetOf(address))) continue;
    let last = Number(address.slice(subnetOf(address).length));
    while (isTaken(SUBNET + last)) last = Math.max(last + 1, 200);
    addresses.set(address, SUBNET + last);
  }
  return addresses;
}

export function renamingFor(text: string, entries: readonly Entry[]): Renaming {
  const commands = entries.map(({ command }) => command.replace(/\s*\\\n\s*|\s+/g, ' '));
  const listed = listedNodes(commands);
  const operands = operandHosts(commands);
  const prompted = entries.flatMap(({ hosts }) => hosts.filter((host) => host !== ALL_NODES).map(shortName));
  const known = [...prompted, ...operands];
  const words = new Set(commands.flatMap((command) => command.split(/\W+/)));
  const meansOnlyHost = (host: string) => !ROLES.test(host) && (operands.includes(host) || !words.has(host));
  const unprompted = [...relativesIn(text, [...listed, ...known]), ...listedBeside(text, known).filter(meansOnlyHost)];
  const machines = machinesFor(entries, listed, [...known, ...unprompted]);
  const addresses = addressesFor(text, commands, machines);
  const cards = [...new Set(text.match(/(?<=\bnic=)(?!eth1\b)[\w.]+/g))].filter(
    (card) => card !== 'eth0' || addresses.size > 0,
  );

  const changes = new Map<string, string>();
  const changed = (from: string, to: string) => {
    if (from !== to) changes.set(from, to);
    return to;
  };
  const names = [...machines.keys()].map(RegExp.escape).join('|');
  // A name may have a domain, but an initiator's or a file's ending is none.
  const hostName = new RegExp(
    `(?<![\\w./-])(${names})((?:\\.[a-z][a-z0-9-]*){2,}|\\.(?:local|localdomain|lan|lab|test|internal))?(?![\\w-])`,
    'g',
  );
  const renamed = (whole: string, host: string, domain?: string) => {
    // A plain word, such as `storage`, means other things too.
    const isDistinct = domain !== undefined || /[\d-]/.test(host) || listed.includes(host) || meansOnlyHost(host);
    const machine = machines.get(host) ?? host;
    changed(host, machine);
    return isDistinct ? machine + (domain ? '.example.com' : '') : whole;
  };
  const rewritten = (names === '' ? text : text.replace(hostName, renamed))
    .replace(ADDRESS, (address) => changed(address, addresses.get(address) ?? address))
    .replace(/(?<=\bnic=)[\w.]+/g, (card) => (cards.includes(card) ? changed(card, 'eth1') : card));

  const unlisted = [...machines]
    .filter(([host, name]) => NODES.includes(name) && !roleOf(host, entries))
    .map(([, name]) => name);
  const nodes = listed.length > 0 ? listed.flatMap((host) => machines.get(host) ?? []) : unlisted.sort();
  return { machines, nodes, changes: [...changes], text: rewritten };
}
