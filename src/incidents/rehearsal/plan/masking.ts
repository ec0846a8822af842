/** Takes the secrets out of a CIB. A parameter or an attribute may have any name, so its value is kept only if it is known to be harmless. */
import { setEntry } from '../../../kernel/records';
import type { Element } from '../../../world/xml';
import { walk } from '../../../xml/walk';
import { withKnownWords } from '../../known-words';
import { printable } from '../../problems';
import { MASK, type Secrets } from '../../secrets';
import { isOptionList, maskedOptions } from './option-lists';
import { isPacemakerOption, readBy } from './read-values';

/** Names of nodes, addresses and attributes, on which the copy depends even if a password happens to equal one. */
const ADDRESSING = /^(pcmk_\w+|server|port|plug|ip|interface|host_?list|hostname)$/;
/** What the review, the stand-ins and the agents that run as themselves read, and what tells one resource from another. */
const HARMLESS = new Set(
  `name provides action method mode delay timeout dampen multiplier failure_score reconnect_interval stonith-timeout
  state op_sleep active_value inactive_value fail_start_on ipaddr cidr_netmask nic iflabel ipv6addr
  device devices directory fstype clientspec fsid force_unmount allow_stonith_disabled
  vgname lvname volgrpname vg_access_mode activation_mode drbd_resource node_list SID InstanceName InstanceNumber
  rep_mode master_ip replication_slot_name`.split(/\s+/),
);
/** Even under a harmless name, these signs may join an account to its password. */
const COMPOUND = /.@|%|(?<!^(?:PART)?(?:UUID|LABEL))=/;
/** Attributes that say where a node stands. A rule that is tried in the copy may need them. */
const PLACE = /(?<![a-z])(site|datacenter|zone|room|rack)$/i;
/** Switches, small numbers, durations and paths. */
const HARMLESS_VALUE = /^(true|false|yes|no|on|off|none|\d{0,3}(ms|s|min)?|(\/[\w.-]+)+\/?)$/i;
/** The states in which pgsql keeps its nodes, which decide who may be promoted. */
const REPLICATION_STATE =
  /^(LATEST|DISCONNECT|STREAMING\|(A?SYNC|POTENTIAL)|PRI|STOP|HS:(a?sync|alone|potential|connected))$/;
/** A shorter value would hide ordinary words. */
const QUOTED_LENGTH_MIN = 4;

/** A masked copy, and the names of the parameters that were masked. */
export function withoutSecrets(given: Element, secrets: Secrets): { cib: Element; masked: string[] } {
  const names = new Set<string>();
  const values = new Set<string>();
  const isRead = readBy(given);

  function maskedPair(name: string, value: string, path: readonly string[]): string {
    if (secrets.isSecret(name)) return MASK;
    if (isRead(name) || path.at(-1) === 'utilization') return secrets.mask(value);
    const isParameter = path.at(-1) === 'instance_attributes' && !path.some((each) => /^(nodes|status)$/.test(each));
    if (isParameter) return maskedParameter(name, value);
    if (name.endsWith('-status') && REPLICATION_STATE.test(value)) return value;
    const isPlace = PLACE.test(name) && /^[\w.-]+$/.test(value);
    return isPacemakerOption(name) || isPlace || HARMLESS_VALUE.test(value) ? secrets.mask(value) : MASK;
  }

  function maskedParameter(name: string, value: string): string {
    if (isOptionList(name)) return secrets.mask(maskedOptions(value));
    if (ADDRESSING.test(name) && !/\s-|:\/\/|@/.test(value)) return printable(value);
    return (HARMLESS.has(name) && !COMPOUND.test(value)) || HARMLESS_VALUE.test(value) ? secrets.mask(value) : MASK;
  }

  function copy({ name, attributes, children }: Element, path: readonly string[]): Element {
    const made: Record<string, string> = {};
    for (const [key, value] of Object.entries(attributes))
      setEntry(made, key, key === 'description' ? MASK : printable(value));
    const { name: parameter = '', value } = attributes;
    if (value !== undefined) {
      if (name === 'nvpair') made.value = maskedPair(parameter, value, path);
      else made.value = name === 'recipient' ? MASK : secrets.mask(value);
      if (made.value.includes(MASK)) names.add(printable(parameter || name));
      const parts = isOptionList(parameter) ? value.split(/[\s,]+/) : [];
      for (const part of [value, ...parts])
        if (part.length >= QUOTED_LENGTH_MIN && !made.value.includes(part)) values.add(part);
    }
    return { name, attributes: made, children: children.map((child) => copy(child, [...path, name])) };
  }

  const cib = copy(given, []);
  // An agent that fails may quote its parameters.
  const quoted = [...values].sort((a, b) => b.length - a.length);
  const known = new Set([...walk(cib)].flatMap(({ attributes }) => attributes.uname ?? attributes.id ?? []));
  for (const { attributes } of walk(cib)) {
    const reason = attributes['exit-reason'];
    if (!reason) continue;

    const withoutValues = quoted.reduce((text, value) => text.replaceAll(value, MASK), reason);
    attributes['exit-reason'] = withKnownWords(secrets.mask(withoutValues), known);
  }
  return { cib, masked: [...names].sort() };
}
