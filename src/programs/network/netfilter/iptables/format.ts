import type { Machine } from '../../../../world/machine';
import type { FilterChain, FilterMatch, FilterTable } from '../../../../world/packet-filter';
import { portName } from '../../netutils/services-file';
import { isJump, referencesTo } from '../tables';
import { ICMP_TYPES, PROTOCOLS, withoutHostPrefix } from '../values';
import { versionOn } from './errors';
import type { NewRule } from './parse';

const BASIC = [
  ['saddr', '-s'],
  ['daddr', '-d'],
  ['iifname', '-i'],
  ['oifname', '-o'],
  ['protocol', '-p'],
] as const;

const find = (rule: NewRule, field: FilterMatch['field']) => rule.matches.find((match) => match.field === field);
const not = (match: FilterMatch | undefined, mark = '!') => (match?.negated ? mark : '');
const targetOf = (rule: NewRule) => (isJump(rule) ? rule.argument : rule.verdict?.toUpperCase()) ?? '';

/** The matches of each extension, in the order in which the extensions were first used. */
function extensions(rule: NewRule): [module: string, matches: FilterMatch[]][] {
  const rank = ({ field }: FilterMatch) => ['sport', 'dport', 'syn'].indexOf(field);
  return [...new Set(rule.matches.flatMap(({ module }) => module ?? []))].map((module) => [
    module,
    rule.matches.filter((match) => match.module === module).sort((a, b) => rank(a) - rank(b)),
  ]);
}

/** A rule as the options that make it. Equal rules have equal texts. */
export function ruleOptions(rule: NewRule): string {
  const words = BASIC.flatMap(([field, option]) => {
    const match = find(rule, field);
    return match ? `${not(match, '! ')}${option} ${match.values.join(',').replace(/\*$/, '+')}` : [];
  });
  for (const [module, matches] of extensions(rule))
    words.push(`-m ${module}`, ...matches.map((match) => `${not(match, '! ')}${matchOption(match)}`));
  if (rule.comment !== undefined)
    words.push(`-m comment --comment ${/^[\w-]+$/.test(rule.comment) ? rule.comment : JSON.stringify(rule.comment)}`);
  if (rule.verdict) words.push(`${rule.verdict === 'goto' ? '-g' : '-j'} ${targetOf(rule)}`);
  if (rule.verdict === 'reject') words.push(`--reject-with ${rule.argument}`);
  return words.join(' ');
}

function matchOption({ field, values, module }: FilterMatch): string {
  const list = values.join(',');
  if (field === 'syn') return '--tcp-flags FIN,SYN,RST,ACK SYN';
  if (field === 'state') return `--${module === 'state' ? '' : 'ct'}state ${list.toUpperCase()}`;
  if (field === 'icmp-type') return `--icmp-type ${list === 'any' ? list : ICMP_TYPES.get(list)}`;
  return `--${field}${module === 'multiport' ? 's' : ''} ${list.replaceAll('-', ':')}`;
}

export const appendLines = ({ name, rules }: FilterChain) =>
  rules.map((rule) => `-A ${name} ${ruleOptions(rule)}`.trimEnd());

/** Built-in chains first, then the others by name. */
export function sortedChains({ chains }: FilterTable): FilterChain[] {
  return [
    ...chains.filter(({ base }) => base),
    ...chains.filter(({ base }) => !base).sort((a, b) => (a.name < b.name ? -1 : 1)),
  ];
}

/** A chain as `iptables -L` shows it. */
export function listChain(
  machine: Machine,
  table: FilterTable,
  chain: FilterChain,
  flags: ReadonlySet<string>,
  only?: number,
): string[] {
  const [numeric, verbose] = [flags.has('n'), flags.has('v')];
  // Only release 1.8.9 has -n apply to protocols.
  const showsNumbers = numeric && versionOn(machine) === '1.8.9';
  const row = (
    number: string,
    counters: string,
    [target = '', protocol = '', option = '', from = '', to = '', source = '', destination = '']: string[],
  ) =>
    (flags.has('line-numbers') ? number.padEnd(5) : '') +
    (verbose ? counters : '') +
    `${target.padEnd(10)} ${protocol.padEnd(4)} ${option.padEnd(3)} ` +
    (verbose ? `${from.padEnd(6)} ${to.padEnd(7)} ` : '') +
    `${source.padEnd(20)} ${destination.padEnd(20)}`;
  const rows = chain.rules.map((rule, at) => {
    const cell = (field: FilterMatch['field'], otherwise: string) => {
      const match = find(rule, field);
      return match ? not(match) + withoutHostPrefix(match.values.join(',')).replace(/\*$/, '+') : otherwise;
    };
    const anywhere = !numeric ? 'anywhere' : table.family === 'ip6' ? '::/0' : '0.0.0.0/0';
    const anyDevice = numeric ? '*' : 'any';
    const cells = [
      targetOf(rule),
      showsNumbers ? protocolNumber(cell('protocol', 'all')) : cell('protocol', 'all'),
      '--',
      cell('iifname', anyDevice),
      cell('oifname', anyDevice),
      cell('saddr', anywhere),
      cell('daddr', anywhere),
    ];
    const protocol = find(rule, 'protocol')?.values[0] ?? 'tcp';
    const name = (port: string) => (numeric ? port : portName(machine, Number(port), protocol));
    const details = extensions(rule).flatMap(([module, matches]) => [
      ...(['tcp', 'udp', 'multiport'].includes(module) ? [module] : []),
      ...matches.map((match) => matchDetail(match, numeric, name)),
    ]);
    if (rule.comment !== undefined) details.push(`/* ${rule.comment} */`);
    if (rule.verdict === 'reject') details.push(`reject-with ${rule.argument}`);
    return [row(String(at + 1), '    0     0 ', cells), ...details].join(' ');
  });
  if (only !== undefined) return rows.slice(only - 1, only);
  const about = chain.base
    ? `policy ${chain.base.policy.toUpperCase()}${verbose ? ' 0 packets, 0 bytes' : ''}`
    : `${referencesTo(table, chain.name)} references`;
  const head = row('num', ' pkts bytes ', ['target', 'prot', 'opt', 'in', 'out', 'source', 'destination']);
  return [`Chain ${chain.name} (${about})`, head, ...rows];
}

const protocolNumber = (cell: string) => cell.replace(/[a-z][\w-]*/, (name) => String(PROTOCOLS.get(name) ?? 0));

function matchDetail(match: FilterMatch, numeric: boolean, name: (port: string) => string): string {
  const { field, module } = match;
  const list = match.values.join(',');
  if (field === 'syn') return `flags:${not(match)}${numeric ? '0x17/0x02' : 'FIN,SYN,RST,ACK/SYN'}`;
  if (field === 'state') return `${not(match, '! ')}${module === 'state' ? '' : 'ct'}state ${list.toUpperCase()}`;
  if (field === 'icmp-type')
    return numeric ? `icmp${not(match, ' !')}type ${ICMP_TYPES.get(list)}` : `icmp ${not(match)}${list}`;
  const ports = list.replaceAll('-', ':').replace(/\d+/g, name);
  if (module === 'multiport') return `${field}s ${not(match, ' !')}${ports}`;
  return `${field.charAt(0)}pt${list.includes('-') ? 's' : ''}:${not(match)}${ports}`;
}
