import type { Language } from '../../../engine/ports';
import type { HistoryEntry } from '../../../world/history';
import { eventMessages } from './event-messages';

/** Units whose starts and stops matter to a cluster. The others are boot noise. */
const CLUSTER_UNITS =
  /^(corosync|pacemaker|pcsd|sbd|firewalld|target|iscsi|drbd|dlm|lvmlock|httpd|nfs-server|booth)|^corosync-q/;

const GOOD = /^(membership\.formed|quorum\.gained|pacemaker\.(dc|joined)|resource\.(started|promoted))$/;
const BAD =
  /^(power\.(off|crash)|quorum\.lost|token\.lost|unit\.failed|resource\.failed|fault\.injected|danger\.\w+-\w+|link\.(down|unplugged))$/;

export function toneOf({ kind }: HistoryEntry): 'good' | 'bad' | 'plain' {
  return GOOD.test(kind) ? 'good' : BAD.test(kind) ? 'bad' : 'plain';
}

/** Whether an entry is shown in the filtered list. */
export function isNotable(entry: HistoryEntry): boolean {
  // Link-local addresses come and go with every boot.
  if (entry.kind.startsWith('address.')) return !String(entry.facts.address ?? '').startsWith('fe80');
  // Configuration changes appear as causes of the decisions that they trigger.
  if (entry.kind === 'pacemaker.configured') return false;
  if (entry.kind === 'pacemaker.transition')
    return Array.isArray(entry.facts.changes) && entry.facts.changes.length > 0;
  if (entry.kind !== 'unit.started' && entry.kind !== 'unit.stopped') return true;
  return CLUSTER_UNITS.test(String(entry.facts.unit ?? ''));
}

const show = (value: HistoryEntry['facts'][string]): string =>
  Array.isArray(value) ? value.join(', ') : String(value);

/** Translates a transition summary such as `Move vip node1 -> node2`, and drops the domain from node names. */
function changeText(change: string, language: Language): string {
  const [word = '', resource = '', ...details] = change.split(' ');
  const where = details
    .join(' ')
    .replaceAll('->', '→')
    .replace(/\b([a-z][\w-]*)\.[\w.-]+/g, '$1');
  const messages = eventMessages[language];
  const verbs: Record<string, string> = messages.verbs;
  return messages.change(verbs[word] ?? word, resource, where).trim();
}

/** Formats an entry from its template. Kinds without a template show their name and raw facts. */
export function entryText(entry: HistoryEntry, language: Language): string {
  const facts = { ...entry.facts };
  let { kind } = entry;
  if (kind === 'pacemaker.transition') {
    const changes = Array.isArray(facts.changes) ? facts.changes : [];
    if (changes.length === 0) kind = 'pacemaker.probing';
    else facts.changes = changes.map((change) => changeText(String(change), language));
  }
  if (kind === 'pacemaker.fenced' && facts.ok === false) kind = 'pacemaker.not-fenced';
  const templates: Record<string, string> = eventMessages[language].kinds;
  const pattern = templates[kind];
  if (pattern !== undefined) {
    return pattern
      .replace(/\{(\w+)\}/g, (_, name: string) => (facts[name] === undefined ? '' : show(facts[name])))
      .replace(/\s+/g, ' ')
      .trim();
  }
  const rest = Object.entries(facts).map(([name, value]) => `${name} ${show(value)}`);
  return [entry.kind.replace(/[.-]/g, ' '), rest.join(', ')].filter(Boolean).join(': ');
}
