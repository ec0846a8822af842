import { entryOf, setEntry } from '../../../kernel/records';
import type { PolicyFile, ZoneFile } from '../../../network/firewall-files';
import { emptyService } from '../../../network/firewall-services';
import { emptyZone } from '../../../network/firewall-zones';
import type { FirewallPolicy, FirewallService, FirewallSet, FirewallZone } from '../../../world/network';
import type { Element } from '../../../world/xml';
import { ExpatError, parseWithExpat } from '../../../xml/expat';
import { checkPort, checkSource } from './check';
import { type ErrorName, FirewallError } from './errors';

/** Attributes that an element must have, and those that it may have. */
type Grammar = Readonly<Record<string, readonly [must: readonly string[], may: readonly string[]]>>;

const NONE: readonly string[] = [];
const PORT = ['port', 'protocol'] as const;

const ZONE: Grammar = {
  zone: [NONE, ['name', 'immutable', 'target', 'version']],
  short: [NONE, NONE],
  description: [NONE, NONE],
  service: [['name'], NONE],
  port: [PORT, NONE],
  protocol: [['value'], NONE],
  'source-port': [PORT, NONE],
  'forward-port': [PORT, ['to-port', 'to-addr']],
  'icmp-block': [['name'], NONE],
  'icmp-type': [['name'], NONE],
  'icmp-block-inversion': [NONE, NONE],
  masquerade: [NONE, ['enabled']],
  forward: [NONE, NONE],
  interface: [['name'], NONE],
  source: [NONE, ['address', 'mac', 'invert', 'family', 'ipset']],
  destination: [NONE, ['address', 'invert', 'ipset']],
  rule: [NONE, ['family', 'priority']],
  log: [NONE, ['prefix', 'level']],
  nflog: [NONE, ['group', 'prefix', 'queue-size']],
  audit: [NONE, NONE],
  accept: [NONE, NONE],
  reject: [NONE, ['type']],
  drop: [NONE, NONE],
  mark: [['set'], NONE],
  limit: [['value'], NONE],
};

const POLICY: Grammar = {
  ...ZONE,
  policy: [['target'], ['version', 'priority']],
  'ingress-zone': [['name'], NONE],
  'egress-zone': [['name'], NONE],
};

const SET: Grammar = {
  ipset: [['type'], ['version']],
  short: [NONE, NONE],
  description: [NONE, NONE],
  option: [['name'], ['value']],
  entry: [NONE, NONE],
};

const SERVICE: Grammar = {
  service: [NONE, ['name', 'version']],
  short: [NONE, NONE],
  description: [NONE, NONE],
  port: [PORT, NONE],
  protocol: [['value'], NONE],
  'source-port': [PORT, NONE],
  module: [['name'], NONE],
  destination: [NONE, ['ipv4', 'ipv6']],
  include: [['service'], NONE],
  helper: [['name'], NONE],
};

/** Reads a file's text. Throws FirewallError for what firewalld refuses. */
function read(text: string, kind: 'zone' | 'service' | 'policy' | 'ipset', grammar: Grammar): Element {
  let root: Element;
  try {
    root = parseWithExpat(text);
  } catch (error) {
    if (!(error instanceof ExpatError)) throw error;
    const code = `INVALID_${kind.toUpperCase()}` as ErrorName;
    throw new FirewallError(code, `not a valid ${kind} file: ${error.message}`);
  }
  check(root, grammar);
  return root;
}

function check(element: Element, grammar: Grammar): void {
  const { name, attributes, children } = element;
  const [must, may] = (Object.hasOwn(grammar, name) ? grammar[name] : undefined) ?? [];
  if (!must || !may) throw new FirewallError('PARSE_ERROR', `Unexpected element ${name}`);
  for (const wanted of must)
    if (entryOf(attributes, wanted) === undefined)
      throw new FirewallError('PARSE_ERROR', `Missing attribute ${wanted} for ${name}`);
  for (const given of Object.keys(attributes))
    if (!must.includes(given) && !may.includes(given))
      throw new FirewallError('PARSE_ERROR', `${name}: Unexpected attribute ${given}`);
  for (const child of children) check(child, grammar);
}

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
  const root = read(text, 'zone', ZONE);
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
  const root = read(text, 'policy', POLICY);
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
  const root = read(text, 'ipset', SET);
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
  const root = read(text, 'service', SERVICE);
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
