/** The addresses worth trying in and around a network. A verdict changes only where one of the server's rules begins or ends. */
import { type Cidr, formatIpv4, parseIpv4, prefixOfNetmask } from '../../network/addresses';

interface Range {
  readonly first: number;
  readonly last: number;
}

const NAMED_NETWORK = /(\d+\.\d+\.\d+\.\d+)(?:\/([\d.]+))?/g;

function rangeOf({ address, prefix }: Cidr): Range {
  const size = 2 ** (32 - prefix);
  const first = Math.floor((parseIpv4(address) ?? 0) / size) * size;
  return { first, last: first + size - 1 };
}

const rangesIn = (rules: string): Range[] =>
  [...rules.matchAll(NAMED_NETWORK)].map(([, address = '', mask = '32']) =>
    rangeOf({ address, prefix: Math.min(mask.includes('.') ? (prefixOfNetmask(mask) ?? 32) : Number(mask), 32) }),
  );

/** Leaves out loopback, multicast, and what is usually a network's own or broadcast address. */
function suitsClient(address: number): boolean {
  const top = Math.floor(address / 2 ** 24);
  return top > 0 && top < 224 && top !== 127 && ![0, 255].includes(address % 256);
}

/** `rules` is any text that has the addresses and networks which the server tells apart. */
export function networkSamples(network: Cidr, rules: string): { inside: string[]; outside: string[] } {
  const whole = rangeOf(network);
  const isInside = (address: number) => address >= whole.first && address <= whole.last;

  // Two on each side of an edge, since the nearer one may not suit a client.
  const nearEdges = [whole, ...rangesIn(rules)]
    .flatMap(({ first, last }) => [first, last + 1])
    .flatMap((edge) => [edge, edge + 1, edge - 1, edge - 2]);
  const addresses = [...new Set(nearEdges)].filter(suitsClient);
  const inside = addresses.filter(isInside);

  return {
    inside: inside.length > 0 ? inside.map(formatIpv4) : [network.address],
    outside: addresses.filter((address) => !isInside(address)).map(formatIpv4),
  };
}
