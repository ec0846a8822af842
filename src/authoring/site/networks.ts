/** Finds an exercise's subnets, and gives each machine its cards. */
import { formatIpv4, inPrefix, isIpv4, networkOf, parseIpv4, prefixOfNetmask } from '../../network/addresses';
import { shortName } from '../guess/hosts';
import { captures, unique } from '../patterns';
import { ADDRESS, CARD, gateways, virtualAddresses } from './addresses';
import type { Host } from './machines';
import type { Roster } from './roles';
import type { Source } from './source';

export interface Subnet {
  readonly base: string;
  readonly prefix: number;
  readonly router?: string;
}

interface Card {
  readonly name: string;
  readonly address: string;
  readonly names?: string[];
  readonly configured?: false;
}

/** An exercise without any address gets the course's network. */
const USUAL_ADDRESS = '192.168.90.0';
const PRIVATE = /^(10|172\.(1[6-9]|2\d|3[01])|192\.168)\./;
const FIRST_NUMBER = 11;

export const holds = ({ base, prefix }: Subnet, address: string): boolean => inPrefix(address, base, prefix);

const prefixIn = (mask: string) => (isIpv4(mask) ? (prefixOfNetmask(mask) ?? 0) : Number(mask));

function subnetsWrittenIn(text: string): Subnet[] {
  return [...text.matchAll(new RegExp(String.raw`(${ADDRESS})/(255[\d.]+\d|\d+)`, 'g'))].flatMap(
    ([, address = '', mask = '']) => {
      const prefix = prefixIn(mask);
      return isIpv4(address) && prefix >= 8 && prefix <= 30 && !address.startsWith('127.')
        ? { base: networkOf(address, prefix), prefix }
        : [];
    },
  );
}

/** What the sentences say comes first, so that a command with another mask fails as it would in the classroom. */
function prefixOf(address: string, { prose, text, created }: Source): number {
  const narrowestIn = (written: string) =>
    subnetsWrittenIn(written)
      .filter((subnet) => holds(subnet, address))
      .map(({ prefix }) => prefix)
      .sort((one, other) => other - one)[0];
  const [mask] = captures(prose, /(?<![\d./])(255\.\d+\.\d+\.\d+)|(?:[ (`]\/|prefix (?:length )?)([12]\d)\b/g);
  const virtual = created.map(({ parameters }) => `${parameters.get('ip')}/${parameters.get('cidr_netmask')}`);
  return (
    narrowestIn(prose) ?? narrowestIn(`${address}/${mask}`) ?? narrowestIn(virtual.join(' ')) ?? narrowestIn(text) ?? 24
  );
}

/** A site's router gets the first address, or else the last. If that one is a virtual IP, this is the highest free one. */
function displacedRouter(
  { base, prefix }: Subnet,
  virtual: readonly string[],
  taken: readonly string[],
): string | undefined {
  const first = (parseIpv4(base) ?? 0) + 1;
  const last = first + 2 ** (32 - prefix) - 3;
  const usual = [first, last].map(formatIpv4).find((address) => virtual.includes(address) || !taken.includes(address));
  if (usual === undefined || !virtual.includes(usual)) return undefined;

  for (let number = last; number > first; number--) if (!taken.includes(formatIpv4(number))) return formatIpv4(number);
  return undefined;
}

export function subnetsOf(source: Source, { guests, nodes, hypervisor }: Roster): Subnet[] {
  const addressesOf = (hosts: readonly Host[]) =>
    hosts.flatMap(({ addresses }) => addresses.map(({ address }) => address));
  const pinged = source.created.flatMap(
    ({ parameters }) => parameters.get('host_list')?.split(' ').filter(isIpv4) ?? [],
  );
  const virtual = virtualAddresses(source);
  const taken = [...addressesOf(guests), ...virtual];
  const routers = [...gateways(source), ...pinged].filter((address) => !taken.includes(address));
  const declared = subnetsWrittenIn(source.prose);
  // Nodes whose addresses are given have no card for a virtual IP in a network that the text doesn't have.
  const served =
    addressesOf(nodes).length === 0
      ? virtual
      : virtual.filter((address) => declared.some((each) => holds(each, address)));
  const certain = [...addressesOf(nodes), ...served, ...addressesOf(guests)];
  const mentioned = captures(source.prose, new RegExp(ADDRESS, 'g')).find(
    (address) => PRIVATE.test(address) && isIpv4(address),
  );
  const guess = declared[0]?.base ?? routers[0] ?? hypervisor?.addresses[0]?.address ?? mentioned ?? USUAL_ADDRESS;

  const subnets: Subnet[] = [];
  for (const address of certain.length > 0 ? certain : [guess]) {
    if (subnets.some((subnet) => holds(subnet, address))) continue;
    const written = prefixOf(address, source);
    const prefix = subnets.some(({ base }) => inPrefix(base, networkOf(address, written), written)) ? 24 : written;
    const subnet = { base: networkOf(address, prefix), prefix };
    const router = routers.find((each) => holds(subnet, each)) ?? displacedRouter(subnet, virtual, taken);
    subnets.push({ ...subnet, router });
  }
  return subnets;
}

/** A card is named on a line with an address of its subnet, or else in the order of the subnets. */
function cardNames(subnets: readonly Subnet[], { prose, commands, text }: Source): string[] {
  const cardsIn = (written: string) => unique(captures(written, new RegExp(`\\bnic=['"]?([a-z]\\w*)|${CARD}`, 'g')));
  const declared = cardsIn(prose);
  const lines = [...prose.split(/\n|[.,;] | and /), ...commands, ...text.split('\n')];
  const names: (string | undefined)[] = [];
  for (const subnet of subnets) {
    const beside = lines.flatMap((line) => {
      const cards = cardsIn(line);
      const addresses = captures(line, new RegExp(ADDRESS, 'g')).filter((address) =>
        subnets.some((each) => holds(each, address)),
      );
      return cards.length === 1 && addresses.length > 0 && addresses.every((address) => holds(subnet, address))
        ? cards
        : [];
    });
    names.push(
      beside.find((name) => !names.includes(name) && (declared.length < subnets.length || declared.includes(name))),
    );
  }

  const spare = unique([...declared, ...cardsIn(text), ...subnets.map((_, at) => `eth${at}`)]).filter(
    (name) => !names.includes(name),
  );
  return names.map((name) => name ?? spare.shift() ?? '');
}

export function cardsOf(source: Source, { guests, nodes }: Roster, subnets: readonly Subnet[]): Map<Host, Card[]> {
  const names = cardNames(subnets, source);
  const taken = new Set(captures(source.text, new RegExp(ADDRESS, 'g')));
  const allocate = ({ base, prefix }: Subnet) => {
    let number = (parseIpv4(base) ?? 0) + (prefix > 27 ? 2 : FIRST_NUMBER);
    while (taken.has(formatIpv4(number))) number++;
    taken.add(formatIpv4(number));
    return formatIpv4(number);
  };
  const virtual = virtualAddresses(source);
  const added = source.commands.filter((command) => /\bnmcli c\w* add\b|\bip a\w* add\b/.test(command));
  const isAdded = (address: string) => added.some((command) => command.includes(`${address}/`));

  const cardsFor = (host: Host) =>
    subnets.flatMap((subnet, at): Card | [] => {
      const own = host.addresses.find(({ address }) => holds(subnet, address));
      const isServing = nodes.includes(host) && virtual.some((address) => holds(subnet, address));
      if (!own && !isServing && (at > 0 || host.addresses.length > 0)) return [];

      const address = own?.address ?? allocate(subnet);
      const others =
        own?.names.filter(
          (name) =>
            shortName(name).toLowerCase() !== host.name ||
            (at > 0 && name.includes('.') && host.addresses.length > 1 && !host.addresses[0]?.names.includes(name)),
        ) ?? [];
      return {
        name: names[at] as string,
        address: `${address}/${subnet.prefix}`,
        ...(others.length > 0 && { names: others }),
        ...(isAdded(address) && { configured: false as const }),
      };
    });
  return new Map(guests.map((host) => [host, withUplink(cardsFor(host))]));
}

/** A machine whose only card is yet to be configured needs another to install packages. */
function withUplink(cards: Card[]): Card[] {
  if (cards.some(({ configured }) => configured !== false)) return cards;
  const name = ['eth0', 'eth1', 'eth9'].find((each) => !cards.some((card) => card.name === each)) as string;
  return [{ name, address: 'dhcp' }, ...cards];
}
