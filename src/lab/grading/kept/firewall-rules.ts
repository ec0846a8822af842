/** What a firewall does besides opening ports: `trust` admits traffic whatever its port, and `block` turns some away. */
import { isRuleProblem, parseRichRule } from '../../../network/richrule';
import type { Machine } from '../../../world/machine';
import type { FirewallPolicy, FirewallZone } from '../../../world/network';
import type { World } from '../../../world/world';
import { machineReadings } from '../../effects/facts';

function* rulesOf(filter: FirewallZone | FirewallPolicy): Iterable<string> {
  for (const protocol of filter.protocols ?? []) yield `trust protocol ${protocol}`;
  for (const port of filter.sourcePorts ?? []) yield `trust source-port ${port}`;
  for (const forward of filter.forwardPorts ?? []) yield `forward ${forward.replace(':', ' ')}`;

  for (const text of filter.richRules) {
    const rule = parseRichRule(text);
    if (isRuleProblem(rule)) continue;

    const { action, element } = rule;
    if (element?.kind === 'forward-port') yield `forward port=${element.values.port}`;
    if (action?.kind === 'drop' || action?.kind === 'reject') yield `block ${text}`;
    if (action?.kind === 'accept' && element?.kind !== 'port' && element?.kind !== 'service') yield `trust ${text}`;
  }
}

export function* firewallRules(world: World, machine: Machine): Iterable<string> {
  const { zones = {}, policies = {} } = machine.network.firewall ?? {};

  for (const zone of Object.values(zones)) {
    yield* rulesOf(zone);
    if (zone.target === 'default') continue;

    const sort = zone.target === 'ACCEPT' ? 'trust' : 'block';
    for (const origin of [...zone.sources, ...zone.interfaces]) yield `${sort} ${origin}`;
  }

  for (const [name, policy] of Object.entries(policies)) {
    yield* rulesOf(policy);
    if (policy.target === 'ACCEPT') yield `trust policy ${name}`;
  }

  for (const { key } of machineReadings(world, machine, 'filter'))
    if (/\b(DROP|REJECT)\b/.test(key)) yield `block ${key}`;
}
