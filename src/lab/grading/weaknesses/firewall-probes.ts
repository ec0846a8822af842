/** The ports and sources worth trying on a firewall. Its verdict changes only where one of its rules begins or ends. */
import { parseCidr } from '../../../network/addresses';
import { findService } from '../../../network/firewall';
import { isRuleProblem, parseRichRule, type RichRule } from '../../../network/richrule';
import type { FirewallState } from '../../../world/network';

const PORT_MAX = 65_535;
/** A network with a shorter prefix is more than one's own site. */
const SITE_PREFIX = 16;

const filtersOf = ({ zones, policies = {} }: FirewallState) => [...Object.values(zones), ...Object.values(policies)];

const richRulesOf = (state: FirewallState): RichRule[] =>
  filtersOf(state)
    .flatMap(({ richRules }) => richRules.map((text) => parseRichRule(text)))
    .flatMap((rule) => (isRuleProblem(rule) ? [] : [rule]));

/** The port ranges of services, with those of the services that they include. */
export function serviceRanges(state: FirewallState | null, services: readonly string[]): string[] {
  const names = new Set(services);
  for (const name of names) for (const included of findService(state, name)?.includes ?? []) names.add(included);
  return [...names].flatMap((name) => findService(state, name)?.ports ?? []);
}

function boundsOf(range: string): { first: number; last: number } {
  const [first = 0, last = first] = range.split('-').map((part) => Number.parseInt(part, 10));
  return { first, last };
}

/** Every port range that a rule names, such as `5405-5412/udp`, the widest first. */
export function namedRanges(state: FirewallState, counts: (rule: RichRule) => boolean = () => true): string[] {
  const ranges = filtersOf(state).flatMap(({ ports, services }) => [...ports, ...serviceRanges(state, services)]);
  for (const { element } of richRulesOf(state).filter(counts)) {
    if (element?.kind === 'port') ranges.push(`${element.values.port}/${element.values.protocol}`);
    if (element?.kind === 'service') ranges.push(...serviceRanges(state, [element.values.name ?? '']));
  }
  const width = (range: string) => boundsOf(range).last - boundsOf(range).first;
  return [...new Set(ranges)].sort((a, b) => width(b) - width(a));
}

/** The first port and the size of each interval into which the ranges divide all ports. */
export function boundaryPorts(ranges: readonly string[]): { protocol: 'tcp' | 'udp'; port: number; size: number }[] {
  return (['tcp', 'udp'] as const).flatMap((protocol) => {
    const bounds = ranges.filter((range) => range.endsWith(protocol)).map(boundsOf);
    const starts = [...new Set([1, ...bounds.flatMap(({ first, last }) => [first, last + 1])])].filter(
      (port) => port >= 1 && port <= PORT_MAX,
    );
    const endOf = (port: number) => Math.min(PORT_MAX + 1, ...starts.filter((next) => next > port));

    return starts.map((port) => ({ protocol, port, size: endOf(port) - port }));
  });
}

/** An address from each very large IPv4 network that a rule names as a source. The site's `own` subnets may be as large. */
export function wideSources(state: FirewallState, own: readonly string[]): string[] {
  return [
    ...Object.values(state.zones).flatMap(({ sources }) => sources),
    ...Object.values(state.ipsets ?? {}).flatMap(({ entries }) => entries),
    ...richRulesOf(state).flatMap(({ source }) => source?.address ?? []),
  ].flatMap((source) => {
    const cidr = parseCidr(source);
    return cidr && cidr.prefix < SITE_PREFIX && !source.includes(':') && !own.includes(source)
      ? cidr.address.replace(/\d+\.\d+$/, '113.77')
      : [];
  });
}
