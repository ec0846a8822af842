import { type KindPattern, matchesKind } from '../../../kernel/history-kinds';
import { entryOf } from '../../../kernel/records';
import type { Language } from '../../../text/translated';
import type { HistoryEntry, StoredHistoryEntry } from '../../../world/history';
import { eventMessages } from './event-messages';

/** Units whose starts and stops matter to a cluster. The others are boot noise. */
const CLUSTER_UNITS =
  /^(corosync|pacemaker|pcsd|sbd|firewalld|target|iscsi|drbd|dlm|lvmlock|httpd|nfs-server|booth)|^corosync-q/;

const GOOD: readonly KindPattern[] = [
  'membership.formed',
  'pacemaker.dc',
  'pacemaker.joined',
  'quorum.gained',
  'resource.promoted',
  'resource.started',
];
const BAD: readonly KindPattern[] = [
  'danger.active-twice',
  'danger.mounted-twice',
  'danger.ticket-twice',
  'danger.two-partitions',
  'fault.injected',
  'link.down',
  'link.unplugged',
  'power.crash',
  'power.off',
  'quorum.lost',
  'resource.failed',
  'token.lost',
  'unit.failed',
];

export function toneOf({ kind }: HistoryEntry): 'good' | 'bad' | 'plain' {
  return matchesKind(kind, GOOD) ? 'good' : matchesKind(kind, BAD) ? 'bad' : 'plain';
}

/** Whether an entry is shown in the filtered list. */
export function isNotable(entry: HistoryEntry): boolean {
  // Link-local addresses come and go with every boot.
  if (matchesKind(entry.kind, ['address.*'])) return !String(entry.facts.address ?? '').startsWith('fe80');
  // Configuration changes appear as causes of the decisions that they trigger.
  if (entry.kind === 'pacemaker.configured') return false;
  if (entry.kind === 'pacemaker.transition')
    return Array.isArray(entry.facts.changes) && entry.facts.changes.length > 0;
  if (entry.kind !== 'unit.started' && entry.kind !== 'unit.stopped') return true;
  return CLUSTER_UNITS.test(String(entry.facts.unit ?? ''));
}

const show = (value: StoredHistoryEntry['facts'][string]): string =>
  Array.isArray(value) ? value.join(', ') : String(value);

const NODE_FACTS = ['node', 'by', 'dc'];
const shortName = (node: string): string => node.replace(/^([a-z][\w-]*)\..*/i, '$1');

/** Translates a transition summary such as `Move vip node1 -> node2`, and drops the domain from node names. */
function changeText(change: string, language: Language): string {
  const [word = '', resource = '', ...details] = change.split(' ');
  const where = details
    .join(' ')
    .replaceAll('->', '→')
    .replace(/\b([a-z][\w-]*)\.[\w.-]+/g, '$1');
  const messages = eventMessages[language];
  const verbs: Record<string, string> = messages.verbs;
  return messages.change(entryOf(verbs, word) ?? word, resource, where).trim();
}

/** Names the template for an entry whose kind has several. */
function templateSuffix({ kind, facts }: HistoryEntry): unknown {
  if (facts.hit !== undefined) return facts.hit === '' ? 'ineffective' : 'missed';
  if (facts.insteadOf !== undefined) return 'mistaken';
  switch (kind) {
    case 'pacemaker.transition':
      return `${facts.changes ?? ''}` === '' && 'unchanged';
    case 'pacemaker.fencing':
    case 'pacemaker.fenced':
      return [facts.action === 'on' && 'on', facts.ok === false && 'failed'].filter(Boolean).join('-');
    case 'fault.injected':
      if (facts.downMs !== undefined) return 'flap';
      if (facts.lossPercent !== undefined) return 'loss';
      return facts.verdict === 'delay' && 'delay';
    case 'membership.formed':
      return `${facts.left ?? ''}` !== '' && 'left';
    case 'fault.cord':
      return facts.plugged && 'plugged';
    case 'fault.turned':
      return facts.cut === true && 'cut';
    case 'link.up':
    case 'link.down':
      return facts.peer !== undefined && 'knet';
    default:
      return facts.how ?? facts.signal ?? facts.state ?? facts.action;
  }
}

function fill(
  templates: Readonly<Record<string, string>>,
  entry: HistoryEntry,
  language: Language,
): string | undefined {
  const { changes, to, bothWays } = entry.facts;
  const facts: StoredHistoryEntry['facts'] = {
    from: entry.machine ?? '',
    ...(entry.facts as StoredHistoryEntry['facts']),
    ...(Array.isArray(changes) && { changes: changes.map((change) => changeText(String(change), language)) }),
    ...(`${to ?? ''}` === '' && { to: eventMessages[language].everyone }),
    way: bothWays === false ? '→' : '–',
  };
  const text = (name: string) => {
    const fact = entryOf(facts, name);
    return fact === undefined ? '' : show(fact);
  };
  return (templates[`${entry.kind}:${templateSuffix(entry)}`] ?? entryOf(templates, entry.kind))
    ?.replace(/\{(\w+)\}/g, (_, name: string) => (NODE_FACTS.includes(name) ? shortName(text(name)) : text(name)))
    .replace(/ \(\)|: *$/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Formats an entry from its template. Kinds without a template show their name and raw facts. */
export function entryText(entry: HistoryEntry, language: Language): string {
  const rest = Object.entries(entry.facts).map(([name, value]) => `${name} ${show(value)}`);
  const raw = [entry.kind.replace(/[.-]/g, ' '), rest.join(', ')].filter(Boolean).join(': ');
  return fill(eventMessages[language].kinds, entry, language) ?? raw;
}

/** The few words that stand beside an entry's mark. */
export const markText = (entry: HistoryEntry, language: Language): string =>
  fill(eventMessages[language].marks, entry, language) ?? '';
