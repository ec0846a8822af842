import { notSimulated } from '../../../../kernel/support';
import type { FilterMatch, FilterRule, FilterTable } from '../../../../world/packet-filter';
import { findChain } from '../tables';
import { ICMP_TYPES, nameIn, networksOf, PROTOCOLS, portOf, type Site, STATES } from '../values';
import type { Token, Tokens } from './tokens';

const OTHER_STATEMENTS =
  'log limit quota masquerade snat dnat redirect queue notrack dup fwd ether vlan arp icmpv6 sctp fib mark pkttype skuid numgen add update set meter flow tproxy synproxy';
const OTHER_FIELDS =
  'flags length ttl dscp id checksum mark pkttype skuid skgid nfproto status direction code hoplimit nftrace';

/** Reads the statements of a rule. A jump's chain is looked for in `table`, unless it may be declared further on. */
export function parseRule(site: Site, tokens: Tokens, table: FilterTable, jumps: Token[]): FilterRule {
  const rule: FilterRule = { handle: ++table.lastHandle, matches: [] };
  do {
    tokens.refuseUnsimulated(OTHER_STATEMENTS);
    const verdict = rule.verdict ? undefined : tokens.accept('accept', 'drop', 'reject', 'return', 'jump', 'goto');
    if (verdict) {
      rule.verdict = verdict;
      if (verdict === 'reject') rule.argument = rejection(tokens);
      if (verdict === 'jump' || verdict === 'goto') {
        const chain = tokens.word();
        if (findChain(table, chain.text)?.base) tokens.fail(chain, 'Could not process rule: Operation not supported');
        rule.argument = chain.text;
        jumps.push(chain);
      }
    } else if (tokens.accept('comment')) rule.comment = tokens.word().text;
    else if (rule.verdict) tokens.fail(tokens.current, 'Statement after terminal statement has no effect');
    else if (tokens.accept('counter')) {
      rule.counter = true;
      while (tokens.accept('packets', 'bytes')) tokens.word();
    } else rule.matches.push(...parseMatch(site, tokens));
  } while (!tokens.atStatementEnd);
  return rule;
}

function rejection(tokens: Tokens): string {
  if (!tokens.accept('with')) return 'icmp-port-unreachable';
  if (tokens.expect('icmp', 'icmpv6', 'icmpx', 'tcp') === 'tcp') return `tcp-${tokens.expect('reset')}`;
  tokens.accept('type');
  return `icmp-${tokens.expect('port-unreachable', 'host-unreachable', 'net-unreachable', 'admin-prohibited', 'host-prohibited', 'net-prohibited', 'no-route')}`;
}

function parseMatch(site: Site, tokens: Tokens): FilterMatch[] {
  const head = tokens.accept('ip', 'ip6', 'tcp', 'udp', 'th', 'icmp', 'ct', 'meta');
  if (head) tokens.refuseUnsimulated(OTHER_FIELDS, `${head} `);
  const compare = (field: FilterMatch['field'], read: (token: Token) => string | string[]): FilterMatch => {
    tokens.refuseUnsimulated('vmap map < > <= >= lt gt le ge & .');
    const negated = ['!=', 'ne'].includes(tokens.accept('!=', 'ne', '==', 'eq') ?? '');
    return { field, values: valueList(tokens).flatMap(read), ...(negated ? { negated } : {}) };
  };
  const named = (found: string | undefined, token: Token, what: string) =>
    found ?? tokens.fail(token, `Could not parse ${what}`);
  const protocol = () =>
    compare('protocol', (token) => named(nameIn(PROTOCOLS, token.text), token, 'Internet protocol'));
  const implied = (name: string): FilterMatch[] => (name === 'th' ? [] : [{ field: 'protocol', values: [name] }]);
  switch (head) {
    case 'ip':
    case 'ip6': {
      const field = tokens.expect('saddr', 'daddr', 'protocol', 'nexthdr');
      if (field === 'protocol' || field === 'nexthdr') return [protocol()];
      return [
        compare(field, (token) => {
          if (/^[\d.]+-[\d.]+$/.test(token.text)) tokens.fail(token, notSimulated('a range of addresses', 'a prefix'));
          const found = networksOf(site, token.text, head === 'ip6');
          return typeof found === 'string'
            ? tokens.fail(token, 'Could not resolve hostname: Name or service not known')
            : found;
        }),
      ];
    }
    case 'tcp':
    case 'udp':
    case 'th': {
      const ports = compare(tokens.expect('sport', 'dport'), (token) =>
        (/^\d+-\d+$/.test(token.text) ? token.text.split('-') : [token.text])
          .map(
            (part) =>
              portOf(site, part) ??
              tokens.fail(
                token,
                /^\d+$/.test(part)
                  ? 'Service out of range'
                  : 'Could not resolve service: Servname not supported for ai_socktype',
              ),
          )
          .join('-'),
      );
      return [...implied(head), { ...ports, module: head }];
    }
    case 'icmp':
      tokens.expect('type');
      return [
        ...implied(head),
        {
          ...compare(
            'icmp-type',
            (token) =>
              nameIn(ICMP_TYPES, token.text) ?? tokens.fail(token, notSimulated(`the ICMP type ${token.text}`)),
          ),
          module: head,
        },
      ];
    case 'ct':
      tokens.expect('state');
      return [
        {
          ...compare('state', (token) =>
            named(
              STATES.find((state) => state === token.text),
              token,
              'conntrack state',
            ),
          ),
          module: 'conntrack',
        },
      ];
    default: {
      const key = tokens.expect('iif', 'iifname', 'oif', 'oifname', 'l4proto');
      return [
        key === 'l4proto' ? protocol() : compare(key.startsWith('i') ? 'iifname' : 'oifname', ({ text }) => text),
      ];
    }
  }
}

/** One value, `a,b` or `{ a, b }`. */
function valueList(tokens: Tokens): Token[] {
  const isSet = tokens.accept('{') !== undefined;
  const values: Token[] = [];
  do {
    if (isSet) tokens.skipSeparators();
    if (/^[@$]/.test(tokens.current.text))
      tokens.fail(tokens.current, notSimulated('a named set or a variable', '{ A, B }'));
    values.push(tokens.word());
  } while (tokens.accept(','));
  if (isSet) {
    tokens.skipSeparators();
    tokens.expect('}');
  }
  return values;
}
