/** corosync's checks of the nodelist and of the `interface` sections. Each returns the first error, or null. */
import { isIpv6 } from '../network/addresses';
import type { CorosyncNode, CorosyncSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { type CorosyncConfig, valueUnder } from './config';
import { multicastGroup } from './multicast';
import { addressInFamily } from './ring-addresses';
import { linkNumbers } from './settings';

const HIGHEST_LINK = 7;
export const KNET_HOSTS = 65536;

/** A configuration as one machine reads it. */
export interface Reading {
  readonly world: World;
  readonly machine: Machine;
  readonly config: CorosyncConfig;
  readonly settings: CorosyncSettings;
  readonly local: CorosyncNode | null;
}

const resolve = ({ world, machine, settings }: Reading, name: string) =>
  addressInFamily(world, machine, settings, name);

const linkValue = ({ entries }: CorosyncSettings, link: number, name: string) =>
  entries.findLast(({ key }) => key === `totem.interface.${link}.${name}`)?.value;

/** The errors that corosync finds while it reads the addresses. */
export function addressProblem(reading: Reading): string | null {
  const { config, settings, local } = reading;
  const isKnet = settings.transport === 'knet';
  if (isKnet && local?.nodeId === 0) return 'Knet requires an explicit nodeid for the local node';

  const beyond = settings.entries
    .map(({ key }) => Number(/^(?:totem\.interface\.|nodelist\.node\.\d+\.ring)(\d+)(?:\.|_addr$)/.exec(key)?.[1]))
    .find((link) => link > HIGHEST_LINK);
  if (beyond !== undefined)
    return `parse error in config: interface ring number ${beyond} is bigger than allowed maximum ${HIGHEST_LINK}`;

  const own = Object.values(local?.addresses ?? {}).find((name) => resolve(reading, name) === null);
  if (own !== undefined) return `failed to parse bindnet address '${own}'`;

  if (!['udp', 'sctp'].includes(valueUnder(config, ['totem', 'interface'], 'knet_transport') ?? 'udp'))
    return "Unrecognised knet_transport. expected 'udp' or 'sctp'";

  for (const { nodeId, addresses } of settings.nodes)
    for (const name of Object.values(addresses)) {
      if (isKnet && nodeId === 0) return `Knet requires an explicit nodeid to be specified for address '${name}'.`;
      if (isKnet && nodeId >= KNET_HOSTS)
        return `Knet requires nodeid to be less than ${KNET_HOSTS} for address '${name}'.`;
      if (resolve(reading, name) === null) return `failed to parse node address '${name}'`;
    }
  return null;
}

/** The links that have an address or an `interface` section with a setting. */
function configuredLinks(settings: CorosyncSettings): number[] {
  const tuned = settings.entries.flatMap(({ key }) => /^totem\.interface\.(\d+)\./.exec(key)?.[1] ?? []).map(Number);
  return [...new Set([...linkNumbers(settings), ...tuned])].sort((a, b) => a - b);
}

/** The errors that corosync finds once it has read everything. */
export function linkProblem(reading: Reading): string | null {
  const { settings } = reading;
  const links = configuredLinks(settings);
  if (links.length === 0) return 'parse error in config: No interfaces defined';

  const ids = settings.nodes.map(({ nodeId }) => nodeId);
  const twice = ids.find((id, position) => id !== 0 && ids.indexOf(id) < position);
  if (twice !== undefined) return `Nodeid ${twice} appears twice in corosync.conf`;
  if (reading.local === null) return 'parse error in config: No valid name found for local host';

  const problem = links.map((link) => singleLinkProblem(reading, link)).find(Boolean) ?? mismatch(settings, links);
  return problem === null ? null : `parse error in config: ${problem}`;
}

function singleLinkProblem(reading: Reading, link: number): string | null {
  const { settings, local } = reading;
  const isTuned = settings.entries.some(({ key }) => key.startsWith(`totem.interface.${link}.`));
  if (local?.addresses[link] === undefined && !isTuned) return `No multicast port specified for interface ${link}`;

  if (settings.transport === 'udp') {
    const group = multicastGroup(settings);
    if (group === null) return `No multicast address specified for interface ${link}`;
    if (!/^(22[4-9]|23\d|255)\.|^ff/i.test(group))
      return `mcastaddr is not a correct multicast address for interface ${link}`;
  } else if (Number(linkValue(settings, link, 'ttl') ?? 1) !== 1) {
    return `Can only set ttl on multicast transport types for interface ${link}`;
  }

  const names = settings.nodes.flatMap(({ addresses }) => addresses[link] ?? []);
  const [first = '', ...others] = names.map((name) => resolve(reading, name) ?? '');
  const other = others.find((address) => isIpv6(address) !== isIpv6(first));
  return other ? `Nodes for link ${link} have different IP families (compared ${other} with ${first})` : null;
}

function mismatch({ nodes, transport }: CorosyncSettings, links: readonly number[]): string | null {
  if (links.length < 2) return null;

  const counts = links.map((link) => nodes.filter(({ addresses }) => addresses[link] !== undefined).length);
  if (new Set(counts).size > 1) return 'Not all nodes have the same number of links';
  if (nodes.some(({ name }) => name === null))
    return "for a multi-link configuration, all nodes must have a 'name' attribute";

  return transport === 'knet' ? null : `${links.length} is too many configured interfaces for non-Knet transport.`;
}
