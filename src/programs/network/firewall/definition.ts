import { setEntry } from '../../../kernel/records';
import type { PolicyFile, ZoneFile } from '../../../network/firewall-files';
import { emptyService } from '../../../network/firewall-services';
import { emptyZone } from '../../../network/firewall-zones';
import type { FirewallPolicy, FirewallService, FirewallSet, FirewallZone } from '../../../world/network';
import type { Element } from '../../../world/xml';
import { checkPort, checkSource } from './check';
import { FirewallError } from './errors';
import { parseFile } from './file-syntax';

const TARGETS: Readonly<Record<string, FirewallZone['target']>> = {
  ACCEPT: 'ACCEPT',
  DROP: 'DROP',
  '%%REJECT%%': 'REJECT',
  default: 'default',
};

/** Adds what isn't there yet: firewalld ignores repetitions. */
function add(list: string[], value: string): void {
  if (!list.includes(value)) list.push(value);
}

function portText({ attributes }: Element): string {
  const text = `${attributes.port}/${attributes.protocol}`;
  checkPort(text);
  return text;
}

/** Reads a zone file. Throws FirewallError. */
export function readZone(text: string): ZoneFile {
  const root = parseFile(text, 'zone');
  const zone = emptyZone();
  const { target } = root.attributes;
  if (target !== undefined) {
    const known = Object.hasOwn(TARGETS, target) ? TARGETS[target] : undefined;
    if (known === undefined) throw new FirewallError('INVALID_TARGET', target);
    zone.target = known;
  }
  const file = { zone, short: '', description: '' };
  for (const element of root.children) readPart(file, element);
  return file;
}

/** Reads a policy file. Throws FirewallError. */
export function readPolicy(text: string): PolicyFile {
  const root = parseFile(text, 'policy');
  const file = { zone: emptyZone(), short: '', description: '' };
  for (const element of root.children) readPart(file, element);
  const names = (kind: string) =>
    root.children.filter(({ name }) => name === kind).map((part) => part.attributes.name ?? '');
  const { services, ports, protocols, sourcePorts, icmpBlocks, masquerade, forwardPorts, richRules } = file.zone;
  return {
    short: file.short,
    description: file.description,
    policy: {
      target: policyTarget(root.attributes.target ?? ''),
      priority: Number(root.attributes.priority ?? -1),
      ingressZones: names('ingress-zone'),
      egressZones: names('egress-zone'),
      ...{ services, ports, protocols, sourcePorts, icmpBlocks, masquerade, forwardPorts, richRules },
    },
  };
}

/** Throws FirewallError. */
export function policyTarget(text: string): FirewallPolicy['target'] {
  if (text === 'CONTINUE' || text === 'ACCEPT' || text === 'DROP' || text === 'REJECT') return text;
  throw new FirewallError('INVALID_TARGET', text);
}

/** Reads the file of a set of addresses. Throws FirewallError. */
export function readSet(text: string): FirewallSet {
  const root = parseFile(text, 'ipset');
  const set: FirewallSet = { type: root.attributes.type ?? '', options: {}, entries: [] };
  for (const { name, attributes, text: entry = '' } of root.children) {
    if (name === 'option') setEntry(set.options, attributes.name ?? '', attributes.value ?? '');
    else if (name === 'entry') add(set.entries, entry.trim());
  }
  return set;
}

/** A zone as `emptyZone` makes it, with every list there. */
type NewZone = ReturnType<typeof emptyZone>;

/** Elements that become an entry of a list. */
const ENTRIES: Readonly<Record<string, (zone: NewZone, element: Element) => [list: string[], entry: string]>> = {
  interface: (zone, { attributes }) => [zone.interfaces, attributes.name ?? ''],
  service: (zone, { attributes }) => [zone.services, attributes.name ?? ''],
  protocol: (zone, { attributes }) => [zone.protocols, attributes.value ?? ''],
  'icmp-block': (zone, { attributes }) => [zone.icmpBlocks, attributes.name ?? ''],
  port: (zone, element) => [zone.ports, portText(element)],
  'source-port': (zone, element) => [zone.sourcePorts, portText(element)],
  'forward-port': (zone, element) => [zone.forwardPorts, forwardPortText(element)],
};

function readPart(file: ZoneFile & { zone: NewZone }, element: Element): void {
  const { zone } = file;
  const { name, attributes, text = '' } = element;
  const entry = Object.hasOwn(ENTRIES, name) ? ENTRIES[name] : undefined;
  if (entry) add(...entry(zone, element));
  else if (name === 'short' || name === 'description') file[name] = text.trim();
  else if (name === 'masquerade' || name === 'forward') zone[name] = true;
  else if (name === 'icmp-block-inversion') zone.icmpBlockInversion = true;
  else if (name === 'source') {
    const { address = attributes.mac, ipset } = attributes;
    if (address !== undefined) checkSource(address);
    if (address !== undefined || ipset !== undefined) add(zone.sources, address ?? `ipset:${ipset}`);
  } else if (name === 'rule') {
    // A rule that says nothing is left out.
    if (element.children.some((part) => !/^(accept|reject|drop|log|nflog|audit)$/.test(part.name)))
      add(zone.richRules, ruleText(element));
  }
}

function forwardPortText(element: Element): string {
  const { 'to-port': port = '', 'to-addr': address = '', protocol } = element.attributes;
  portText(element);
  return `port=${element.attributes.port}:proto=${protocol}:toport=${port}:toaddr=${address}`;
}

/** A rich rule's text from its element. */
function ruleText(rule: Element): string {
  const words: string[] = [];
  const spell = ({ name, attributes, children }: Element): void => {
    const { invert, ...values } = attributes;
    words.push(name);
    if (invert !== undefined && /^(true|yes|1)$/i.test(invert)) words.push('NOT');
    for (const [key, value] of Object.entries(values)) words.push(`${key}="${value}"`);
    for (const child of children) spell(child);
  };
  spell(rule);
  return words.join(' ');
}

/** Reads a service file. Throws FirewallError. */
export function readService(text: string): FirewallService {
  const root = parseFile(text, 'service');
  const service = emptyService();
  for (const element of root.children) {
    const { name, attributes } = element;
    if (name === 'port' && attributes.port === '') add(service.protocols, attributes.protocol ?? '');
    else if (name === 'port') add(service.ports, portText(element));
    else if (name === 'source-port') add(service.sourcePorts, portText(element));
    else if (name === 'protocol') add(service.protocols, attributes.value ?? '');
    else if (name === 'module') add(service.modules, attributes.name ?? '');
    else if (name === 'helper') add(service.helpers, attributes.name ?? '');
    else if (name === 'include') add(service.includes, attributes.service ?? '');
    else if (name === 'destination') Object.assign(service.destinations, attributes);
  }
  return service;
}
