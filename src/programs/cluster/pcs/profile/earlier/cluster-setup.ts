/** Rewrites the `cluster setup` of pcs 0.9, which took corosync's settings as options. */

const TOTEM = ['token', 'token_coefficient', 'join', 'consensus', 'miss_count_const', 'fail_recv_const'];
const QUORUM = ['wait_for_all', 'auto_tie_breaker', 'last_man_standing', 'last_man_standing_window'];
const MULTICAST = new Map([
  ['addr0', 'bindnetaddr'],
  ['mcast0', 'mcastaddr'],
  ['mcastport0', 'mcastport'],
  ['ttl0', 'ttl'],
]);

const VALUED = ['name', 'transport', 'rrpmode', 'encryption', ...TOTEM, ...QUORUM, ...MULTICAST.keys()];
const SETTING = new RegExp(String.raw`(?: --(${VALUED.join('|')})[ =](\S+))`, 'g');
const KEPT_FLAG = /^--(start|enable|force|wait(=.*)?)$/;

type Settings = ReadonlyMap<string, string>;

/** `node,other` named a node's addresses on two rings. */
export function withAddresses(node: string): string {
  const addresses = node.split(',');
  return addresses.length === 1 ? node : [addresses[0], ...addresses.map((address) => `addr=${address}`)].join(' ');
}

function section(keyword: string, names: Iterable<readonly [old: string, current: string]>, settings: Settings) {
  const pairs = [...names].flatMap(([old, current]) => (settings.has(old) ? `${current}=${settings.get(old)}` : []));
  return pairs.length > 0 ? [keyword, ...pairs] : [];
}

const unchanged = (names: readonly string[]) => names.map((name) => [name, name] as const);

/** Only knet, the default, has several links or encryption. */
function transportOf(settings: Settings, hasRings: boolean, isIpv6: boolean): string[] {
  const needsKnet = hasRings || settings.get('encryption') === '1';
  const link = needsKnet ? [] : section('link', MULTICAST, settings);
  const chosen = needsKnet ? undefined : (settings.get('transport') ?? (link.length > 0 ? 'udp' : undefined));

  const options = [
    ...(isIpv6 ? ['ip_version=ipv6'] : []),
    ...(hasRings && settings.get('rrpmode') === 'active' ? ['link_mode=active'] : []),
    ...link,
  ];
  return chosen || options.length > 0 ? ['transport', chosen ?? 'knet', ...options] : [];
}

/** Null for an option without a counterpart, such as a second multicast ring. */
export function currentSetup(call: string): string | null {
  const settings = new Map([...call.matchAll(SETTING)].map(([, name = '', value = '']) => [name, value]));
  const words = call.replace(SETTING, '').split(' ').slice(3);
  const flags = words.filter((word) => word.startsWith('-'));
  const nodes = words.filter((word) => !word.startsWith('-'));
  const kept = flags.filter((flag) => KEPT_FLAG.test(flag));

  const name = settings.get('name') ?? nodes.shift();
  const isLocal = flags.includes('--local');
  const isKnown = flags.every((flag) => kept.includes(flag) || flag === '--local' || flag === '--ipv6');
  if (!name || !isKnown || (isLocal && kept.some((flag) => flag !== '--force'))) return null;

  const hasRings = nodes.some((node) => node.includes(','));
  return [
    'pcs cluster setup',
    name,
    ...nodes.map(withAddresses),
    ...transportOf(settings, hasRings, flags.includes('--ipv6')),
    ...section('totem', unchanged(TOTEM), settings),
    ...section('quorum', unchanged(QUORUM), settings),
    ...(isLocal ? ['--corosync_conf /etc/corosync/corosync.conf'] : []),
    ...kept,
  ].join(' ');
}
