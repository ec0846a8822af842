/** A table of the kernel's packet filter, as nft, iptables and firewalld's direct rules make them. */
export interface FilterTable {
  family: 'ip' | 'ip6' | 'inet';
  name: string;
  handle: number;
  /** The last handle given to one of its chains or rules. */
  lastHandle: number;
  chains: FilterChain[];
}

export type FilterHook = 'prerouting' | 'input' | 'forward' | 'output' | 'postrouting';

export interface FilterChain {
  name: string;
  handle: number;
  /** Absent for a chain that packets only reach by a jump. */
  base?: { hook: FilterHook; priority: number; policy: 'accept' | 'drop' };
  rules: FilterRule[];
}

export interface FilterRule {
  handle: number;
  matches: FilterMatch[];
  /** Absent: the packet goes on to the next rule. */
  verdict?: 'accept' | 'drop' | 'reject' | 'return' | 'jump' | 'goto';
  /** The chain of a jump, or the answer of a reject in iptables's words: `icmp-port-unreachable`, `tcp-reset`. */
  argument?: string;
  comment?: string;
  counter?: boolean;
}

export interface FilterMatch {
  field: 'saddr' | 'daddr' | 'iifname' | 'oifname' | 'protocol' | 'sport' | 'dport' | 'state' | 'icmp-type' | 'syn';
  /** Any one must match: `10.0.0.0/24`, `eth*`, `udp`, `5404-5405`, `established`, `echo-request`. */
  values: string[];
  negated?: boolean;
  /** The iptables extension that it was given with. */
  module?: string;
}

/** A rule of `firewall-cmd --direct`, with its arguments as iptables takes them. */
export interface DirectRule {
  ipv: 'ipv4' | 'ipv6';
  table: string;
  chain: string;
  priority: number;
  args: string[];
}
