import type { FilterChain, FilterMatch, FilterRule, FilterTable } from '../../../../world/packet-filter';
import { isJump } from '../tables';
import { withoutHostPrefix } from '../values';

export const PRIORITIES: ReadonlyMap<string, number> = new Map(
  Object.entries({ raw: -300, mangle: -150, filter: 0, security: 50 }),
);

const STATE_ORDER = ['invalid', 'established', 'related', 'new', 'untracked'];

/** A table with some of its chains, as `nft list` shows it. */
export function tableText(table: FilterTable, chains: readonly FilterChain[], handles: boolean): string {
  const handle = (owner: { handle: number }) => (handles ? ` # handle ${owner.handle}` : '');
  const blocks = chains.map((chain) => {
    const { base } = chain;
    const lines = chain.rules.map((rule) => ruleText(rule, table) + handle(rule));
    if (base)
      lines.unshift(`type filter hook ${base.hook} priority ${priorityText(base.priority)}; policy ${base.policy};`);
    return `\tchain ${chain.name} {${handle(chain)}\n${lines.map((line) => `\t\t${line}\n`).join('')}\t}\n`;
  });
  return `table ${table.family} ${table.name} {${handle(table)}\n${blocks.join('\n')}}\n`;
}

function priorityText(priority: number): string {
  const [name, base] = [...PRIORITIES].find(([, value]) => Math.abs(priority - value) <= 10) ?? [];
  if (name === undefined || base === undefined) return String(priority);
  return priority === base ? name : `${name} ${priority < base ? '-' : '+'} ${Math.abs(priority - base)}`;
}

function ruleText(rule: FilterRule, { family }: FilterTable): string {
  const protocol = rule.matches.find(({ field }) => field === 'protocol');
  const isImplied =
    protocol?.values.length === 1 && !protocol.negated && rule.matches.some(({ field }) => /port|icmp|syn/.test(field));
  const words = rule.matches
    .filter(({ field }) => field !== 'protocol' || !isImplied)
    .map((match) => matchText(match, (isImplied && protocol.values[0]) || 'th'));
  if (rule.counter) words.push('counter packets 0 bytes 0');
  if (rule.verdict) words.push(isJump(rule) ? `${rule.verdict} ${rule.argument}` : rule.verdict);
  if (rule.verdict === 'reject' && !rule.argument?.endsWith('port-unreachable'))
    words.push(
      `with ${rule.argument?.replace(/^icmp6?-/, family === 'ip6' ? 'icmpv6 ' : 'icmp ').replace('tcp-', 'tcp ')}`,
    );
  if (rule.comment !== undefined) words.push(`comment "${rule.comment}"`);
  return words.join(' ');
}

function matchText({ field, values, negated }: FilterMatch, protocol: string): string {
  const compared = (key: string, shown = values) =>
    `${key} ${negated ? '!= ' : ''}${shown.length > 1 ? `{ ${shown.join(', ')} }` : shown[0]}`;
  switch (field) {
    case 'saddr':
    case 'daddr':
      return compared(`${values[0]?.includes(':') ? 'ip6' : 'ip'} ${field}`, values.map(withoutHostPrefix));
    case 'iifname':
    case 'oifname':
      return compared(
        field,
        values.map((name) => `"${name}"`),
      );
    case 'sport':
    case 'dport':
      return compared(`${protocol} ${field}`);
    case 'protocol':
      return compared('meta l4proto');
    case 'state':
      return compared('ct state', [STATE_ORDER.filter((state) => values.includes(state)).join(',')]);
    case 'icmp-type':
      return compared('icmp type');
    case 'syn':
      return compared('tcp flags', ['syn / fin,syn,rst,ack']);
  }
}
