import { entryOf, setEntry } from '../kernel/records';
import { parseCidr } from './addresses';

/** The source or destination of a rich rule: an address, a range, a MAC address or an ipset. */
export interface RuleAddress {
  address?: string;
  mac?: string;
  ipset?: string;
  invert: boolean;
}

const ELEMENTS = [
  'service',
  'port',
  'protocol',
  'source-port',
  'icmp-block',
  'icmp-type',
  'masquerade',
  'forward-port',
  'tcp-mss-clamp',
] as const;
type ElementKind = (typeof ELEMENTS)[number];
const ACTIONS = ['accept', 'reject', 'drop', 'mark'] as const;
type Action = (typeof ACTIONS)[number];

/** One element of a rich rule: its keyword and attributes. A rate limit is stored as the attribute `limit`. */
interface Part<Kind extends string> {
  kind: Kind;
  values: Record<string, string>;
}

/** A rich rule in parts: `rule family="ipv4" source address="192.168.90.0/24" port port="80" protocol="tcp" accept`. */
export interface RichRule {
  priority: number;
  family: 'ipv4' | 'ipv6' | null;
  source: RuleAddress | null;
  destination: RuleAddress | null;
  element: Part<ElementKind> | null;
  log: Part<'log' | 'nflog'> | null;
  audit: Part<'audit'> | null;
  action: Part<Action> | null;
}

/** firewalld's error code and message for an invalid rich rule. */
export interface RuleProblem {
  code:
    | 'INVALID_RULE'
    | 'INVALID_PRIORITY'
    | 'INVALID_ADDR'
    | 'INVALID_PORT'
    | 'INVALID_PROTOCOL'
    | 'INVALID_SERVICE'
    | 'INVALID_LIMIT'
    | 'INVALID_LOG_LEVEL'
    | 'INVALID_MARK'
    | 'MISSING_FAMILY';
  detail: string;
}

/** The attributes that each element of a rich rule accepts. */
const PARTS: Readonly<Record<string, readonly string[]>> = {
  source: ['address', 'mac', 'ipset', 'invert'],
  destination: ['address', 'ipset', 'invert'],
  service: ['name'],
  protocol: ['value'],
  port: ['port', 'protocol'],
  'source-port': ['port', 'protocol'],
  'icmp-block': ['name'],
  'icmp-type': ['name'],
  masquerade: [],
  'forward-port': ['port', 'protocol', 'to-port', 'to-addr'],
  'tcp-mss-clamp': ['value'],
  log: ['prefix', 'level'],
  nflog: ['group', 'prefix', 'queue-size'],
  audit: [],
  accept: [],
  drop: [],
  reject: ['type'],
  mark: ['set'],
  limit: ['value'],
};
const ATTRIBUTES = new Set(['priority', 'family', ...Object.values(PARTS).flat()]);
const NAMED = ['service', 'protocol', 'icmp-block', 'icmp-type'];
const LIMITED = ['log', 'nflog', 'audit', 'accept', 'drop', 'reject', 'mark'];
const LEVELS = ['emerg', 'alert', 'crit', 'error', 'warning', 'notice', 'info', 'debug'];

class RichRuleError extends Error {
  constructor(readonly problem: RuleProblem) {
    super(problem.detail);
  }
}

const refuse = (detail: string, code: RuleProblem['code'] = 'INVALID_RULE'): never => {
  throw new RichRuleError({ code, detail });
};

const isOneOf = <Word extends string>(words: readonly Word[], word: string): word is Word =>
  (words as readonly string[]).includes(word);

/** Splits a rich rule into words and removes quotes, as a shell would. */
function wordsOf(text: string): string[] {
  // firewalld ignores a backslash and newline that directly precede a word.
  return (text.replace(/\\\n(?=\S)/g, '').match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []).map((word) =>
    word.replace(/["']/g, ''),
  );
}

const parsed = new Map<string, RichRule | RuleProblem>();
const PARSED_LIMIT = 1000;

/** Parses a rich rule, or returns the error that firewalld would report. */
export function parseRichRule(text: string): RichRule | RuleProblem {
  let result = parsed.get(text);
  if (result) return result;
  try {
    result = validateRule(parseWords(wordsOf(text)));
  } catch (error) {
    if (!(error instanceof RichRuleError)) throw error;
    result = error.problem;
  }
  if (parsed.size >= PARSED_LIMIT) parsed.clear();
  parsed.set(text, result);
  return result;
}

export function isRuleProblem(rule: RichRule | RuleProblem): rule is RuleProblem {
  return 'code' in rule;
}

function parseWords(words: readonly string[]): RichRule {
  const rule: RichRule = {
    priority: 0,
    family: null,
    source: null,
    destination: null,
    element: null,
    log: null,
    audit: null,
    action: null,
  };
  if (words.length === 0) refuse('empty rule');
  let begun = false;
  let part: Part<string> | null = null;
  let limit = false;
  for (const word of words) {
    const at = word.indexOf('=');
    if (at >= 0) {
      const [name, value] = [word.slice(0, at), word.slice(at + 1)];
      if (name === '' || value === '' || value.includes('=')) refuse(`internal error in _lexer(): ${word}`);
      if (!ATTRIBUTES.has(name)) refuse(`bad attribute '${name}'`);
      if (!begun) refuseOutsideRule(name);
      else if (limit && name === 'value' && part) part.values.limit = value.replace(/\/(s|m|h|d)[a-z]+$/, '/$1');
      else if (part && entryOf(PARTS, part.kind)?.includes(name)) setEntry(part.values, name, value);
      else if (
        part &&
        !LIMITED.includes(part.kind) &&
        NAMED.includes(part.kind) &&
        Object.keys(part.values).length === 0
      )
        refuse(`invalid '${part.kind}' element`);
      else setRuleAttribute(rule, name, value);
      continue;
    }
    if (!begun) {
      if (word !== 'rule')
        refuse(
          entryOf(PARTS, word) ? `'${word}' outside of rule. Use 'rule ... ${word} ...'.` : `unknown element ${word}`,
        );
      begun = true;
      continue;
    }
    limit = word === 'limit' && part !== null && LIMITED.includes(part.kind);
    if (limit) continue;
    if (/^(not|NOT)$/.test(word) && part && /^(source|destination)$/.test(part.kind)) {
      part.values.invert = 'True';
      continue;
    }
    if (!entryOf(PARTS, word)) refuse(`unknown element ${word}`);
    if (part && NAMED.includes(part.kind) && Object.keys(part.values).length === 0)
      refuse(`invalid '${part.kind}' element`);
    part = { kind: word, values: {} };
    addPart(rule, part);
  }
  if (part && NAMED.includes(part.kind) && Object.keys(part.values).length === 0)
    refuse(`invalid '${part.kind}' element`);
  return rule;
}

function refuseOutsideRule(name: string): void {
  if (name === 'family' || name === 'priority') refuse(`'${name}' outside of rule. Use 'rule ${name}=...'.`);
  refuse(`'${name}' outside of any element. Use 'rule <element> ${name}= ...'.`);
}

/** Sets an attribute of the rich rule itself: its family or priority. */
function setRuleAttribute(rule: RichRule, name: string, value: string): void {
  if (name === 'family') {
    if (value !== 'ipv4' && value !== 'ipv6') {
      refuse(`'family' attribute cannot have '${value}' value. Use 'ipv4' or 'ipv6' instead.`);
    } else rule.family = value;
  } else if (name === 'priority') {
    if (!/^[+-]?\d+$/.test(value)) refuse(`invalid 'priority' attribute value '${value}'.`, 'INVALID_PRIORITY');
    rule.priority = Number(value);
  } else if (name === 'protocol') {
    refuse("wrong 'protocol' usage. Use either 'rule protocol value=...' or  'rule [forward-]port protocol=...'.");
  } else refuse(`attribute '${name}' outside of any element. Use 'rule <element> ${name}= ...'.`);
}

function addPart(rule: RichRule, part: Part<string>): void {
  const { kind } = part;
  if (kind === 'source' || kind === 'destination') {
    if (rule[kind]) refuse(`more than one '${kind}' element`);
    // The parser adds this element's attributes to the same object later.
    rule[kind] = part.values as unknown as RuleAddress;
  } else if (isOneOf(ELEMENTS, kind)) {
    if (rule.element) {
      refuse(`more than one element. There cannot be both '${kind}' and '${partText(rule.element)}' in one rule.`);
    }
    rule.element = part as Part<ElementKind>;
  } else if (kind === 'log' || kind === 'nflog') {
    if (rule.log) refuse('more than one logging element');
    rule.log = part as Part<'log'>;
  } else if (kind === 'audit') {
    if (rule.audit) refuse("more than one 'audit' element");
    rule.audit = part as Part<'audit'>;
  } else if (isOneOf(ACTIONS, kind)) {
    if (rule.action) {
      refuse(
        `more than one 'action' element. There cannot be both '${kind}' and '${partText(rule.action)}' in one rule.`,
      );
    }
    rule.action = part as Part<Action>;
  }
}

function validateRule(rule: RichRule): RichRule {
  const { element, action, log, audit } = rule;
  for (const side of ['source', 'destination'] as const) {
    const values = rule[side] as unknown as Record<string, string> | null;
    if (!values) continue;
    const { invert, ...rest } = values;
    rule[side] = { ...rest, invert: /^(true|yes|1)$/i.test(invert ?? '') };
  }
  const { source, destination } = rule;
  if (rule.family === null && (source?.address || destination || element?.kind === 'forward-port')) {
    refuse('', 'MISSING_FAMILY');
  }
  if (rule.priority < -32768 || rule.priority > 32767) {
    refuse("'priority' attribute must be between -32768 and 32767.", 'INVALID_PRIORITY');
  }
  if (!element && (!log || rule.priority === 0)) {
    if (!action) refuse('no element, no action');
    if (!source && !destination && rule.priority === 0) refuse('no element, no source, no destination');
  }
  const acts = element && ['icmp-block', 'forward-port', 'masquerade', 'tcp-mss-clamp'].includes(element.kind);
  if (!acts && !log && !audit && !action) refuse('no action, no log, no audit');
  for (const party of [source, destination]) {
    if (!party) continue;
    if (party.address !== undefined) {
      const family = parseCidr(party.address) && (party.address.includes(':') ? 'ipv6' : 'ipv4');
      if (family !== rule.family) refuse(party.address, 'INVALID_ADDR');
    } else if (!party.mac && !party.ipset) refuse('no address, mac and ipset');
  }
  if (element) checkElement(element);
  if (acts && action) refuse(`${element?.kind} and action`);
  if (log?.values.level !== undefined && !LEVELS.includes(log.values.level)) {
    refuse(log.values.level, 'INVALID_LOG_LEVEL');
  }
  for (const part of [log, audit, action]) {
    const limit = part?.values.limit;
    if (limit !== undefined && !/^[1-9]\d*\/[smhd]$/.test(limit)) refuse(limit, 'INVALID_LIMIT');
  }
  if (action?.kind === 'mark' && !/^\d+(\/\d+)?$/.test(action.values.set ?? '')) refuse('no value set', 'INVALID_MARK');
  return rule;
}

function checkElement({ kind, values }: Part<ElementKind>): void {
  if (kind !== 'port' && kind !== 'source-port' && kind !== 'forward-port') return;
  const ends = (values.port ?? '').split('-');
  const good = ends.length <= 2 && ends.every((end) => /^\d+$/.test(end) && Number(end) <= 65535);
  if (!good) refuse(values.port ?? '', 'INVALID_PORT');
  if (!['tcp', 'udp', 'sctp', 'dccp'].includes(values.protocol ?? ''))
    refuse(values.protocol ?? '', 'INVALID_PROTOCOL');
  if (kind !== 'forward-port') return;
  if (!values['to-port'] && !values['to-addr']) refuse(values['to-port'] ?? '', 'INVALID_PORT');
  if (values['to-addr'] && !parseCidr(values['to-addr'])) refuse(values['to-addr'], 'INVALID_ADDR');
}

function partText({ kind, values }: Part<string>): string {
  const order = entryOf(PARTS, kind) ?? [];
  const shown = order.flatMap((name) =>
    entryOf(values, name) === undefined ? [] : [`${name}="${entryOf(values, name)}"`],
  );
  if (kind === 'mark') return [`mark set=${values.set}`, ...limitText(values)].join(' ');
  return [kind, ...shown, ...limitText(values)].join(' ');
}

const limitText = ({ limit }: Record<string, string>) => (limit === undefined ? [] : [`limit value="${limit}"`]);

function addressText(name: string, { invert, address, mac, ipset }: RuleAddress): string {
  const value =
    address !== undefined ? `address="${address}"` : mac !== undefined ? `mac="${mac}"` : `ipset="${ipset}"`;
  return `${name} ${invert ? 'NOT ' : ''}${value}`;
}

/** A rule as firewalld writes it, whatever order it was typed in. */
export function formatRichRule(rule: RichRule): string {
  return [
    'rule',
    ...(rule.priority === 0 ? [] : [`priority="${rule.priority}"`]),
    ...(rule.family === null ? [] : [`family="${rule.family}"`]),
    ...(rule.source ? [addressText('source', rule.source)] : []),
    ...(rule.destination ? [addressText('destination', rule.destination)] : []),
    ...[rule.element, rule.log, rule.audit, rule.action].flatMap((part) => (part ? [partText(part)] : [])),
  ].join(' ');
}
