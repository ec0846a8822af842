// Two bridges in the sandbox's network namespace, and an interface on both for each node.
import { existsSync, writeFileSync } from 'node:fs';
import { system } from '../processes';

/** eth0 leads to the power controller. Host names resolve to eth1, so Corosync uses that. */
const NICS = [0, 1];
const SUBNETS = ['10.0.0', '192.168.90'];

export const CONTROLLER_ADDRESS = '10.0.0.1';

export const namespacePath = (node: string): string => `/run/netns/${node}`;

const ip = (...commands: string[]) => system('ip', ['-batch', '-'], commands);
/** The commands form one transaction, so all cuts of a partition happen at the same instant. */
export const nft = (...commands: string[]) => system('nft', [commands.join(';')]);
export const port = (node: string, nic: number) => `${node}e${nic}`;
const hostNumber = (node: string) => 100 + 10 * Number(node.at(-1));
const addressOf = (node: string, nic: number) => `${SUBNETS[nic]}.${hostNumber(node)}/24`;
export const macOf = (node: string, nic: number) => `52:54:00:0${nic}:90:${hostNumber(node).toString(16)}`;

export function createNetwork(): void {
  const ipv6Switch = '/proc/sys/net/ipv6/conf/all/disable_ipv6';
  if (existsSync(ipv6Switch)) writeFileSync(ipv6Switch, '1');

  ip(
    'link set lo up',
    ...NICS.map((nic) => `link add br${nic} address 52:54:00:0f:00:0${nic} up type bridge forward_delay 0`),
    `addr add ${CONTROLLER_ADDRESS}/24 dev br0`,
  );
  nft(
    'add table bridge cuts',
    'add chain bridge cuts forward { type filter hook forward priority 0; }',
    'add table ip site',
    'add chain ip site input { type filter hook input priority 0; }',
  );
}

/** Gives the nodes something to ping on eth1. It forwards nothing. */
export const addGateway = (): void => ip('addr replace 192.168.90.1/24 dev br1');

/** Gives a node new interfaces, without the addresses and firewall rules of its last boot. */
export function attach(node: string): void {
  detach(node);
  ip(`netns add ${node}`);

  for (const nic of NICS) {
    const peer = `name eth${nic} address ${macOf(node, nic)} netns ${node}`;
    ip(`link add ${port(node, nic)} type veth peer ${peer}`, `link set ${port(node, nic)} master br${nic} up`);
  }

  const commands = NICS.flatMap((nic) => [
    `addr add ${addressOf(node, nic)} brd + dev eth${nic}`,
    `link set eth${nic} up`,
  ]);
  system('ip', ['-netns', node, '-batch', '-'], [...commands, 'link set lo up']);
}

/** Without this, the kernel would go on answering for the addresses of a node that is off. */
export function detach(node: string): void {
  if (existsSync(namespacePath(node))) ip(...NICS.map((nic) => `link del ${port(node, nic)}`), `netns del ${node}`);
}

/** The interfaces of a node with a kernel of its own. */
export const tapsOf = (node: string) =>
  NICS.map((nic) => ({ nic, tap: port(node, nic), mac: macOf(node, nic), address: addressOf(node, nic) }));

export function createTaps(node: string): void {
  for (const { nic, tap } of tapsOf(node)) ip(`tuntap add dev ${tap} mode tap`, `link set ${tap} master br${nic} up`);
}

/** The cable of a node that is off has no state: `attach` plugs it in. */
export function setLink(node: string, nic: number, state: string): void {
  if (existsSync(namespacePath(node))) ip(`link set ${port(node, nic)} ${state}`);
}

/** Cuts match bridge ports rather than addresses, so they stop multicast too. */
export const forwardedMatch = (from: string, to: string, nic: number): string =>
  `iifname ${port(from, nic)} oifname ${port(to, nic)}`;

const cutRule = (from: string, to: string, nic: number) =>
  `add rule bridge cuts forward ${forwardedMatch(from, to, nic)} drop`;

export const cutOneWay = (from: string, to: string, nic: number): void => nft(cutRule(from, to, nic));

export function partition(sides: readonly (readonly string[])[], nics: readonly number[]): void {
  const rules = sides.flatMap((side) => {
    const others = sides.flat().filter((node) => !side.includes(node));
    return side.flatMap((from) => others.flatMap((to) => nics.map((nic) => cutRule(from, to, nic))));
  });
  nft(...rules);
}

const cleanUps: (() => void)[] = [];

/** Registers what ends a fault's timer or process. */
export function onHeal(cleanUp: () => void): void {
  cleanUps.push(cleanUp);
}

export function heal(): void {
  nft('flush table bridge cuts');
  for (const cleanUp of cleanUps.splice(0)) cleanUp();
}

/** Makes the gateway and the power controller ignore the packets that an nftables expression matches. */
export const dropAtSite = (match: string): void => nft(`add rule ip site input ${match} drop`);

export const repairSite = (): void => nft('flush table ip site');
