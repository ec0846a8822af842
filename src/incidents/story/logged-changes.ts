/** Changes of the configuration and of node attributes, as far as the logs show them. */

import { between } from '../evidence/source';
import type { Fact, LogFacts } from '../logs/facts';
import type { Secrets } from '../secrets';
import type { AttributeEvent, ConfigurationEvent, NodeEvent, SettingChange } from './events';
import { restatements } from './restatements';

/** The nodes log one change within this time. */
const SAME_CHANGE_WINDOW_MS = 1_500;
/** The cluster writes these itself. */
const WRITTEN_BY_CLUSTER =
  /cib-bootstrap-options-(dc-version|cluster-infrastructure|cluster-name|have-watchdog|last-lrm-refresh)|\/nodes: +<node |^status-|transient_attributes|lrm/;
/** The set that is created to hold a node's first attribute. */
const NODE_SET = /^(?!.*nvpair).*\bnodes-\d+(?![\w-])/;
const NODE_MODE = /nodes-(\d+)-(standby|maintenance)\b/;

function modeChange({ text, time, source }: Fact<'change'>, facts: LogFacts): NodeEvent | null {
  const [, id = '', mode] = NODE_MODE.exec(text) ?? [];
  if (mode !== 'standby' && mode !== 'maintenance') return null;
  const isOn = /(?:value|standby|maintenance)="?(on|true|yes|1)\b/i.test(text) && !/^(--|deletion)/.test(text);
  const node = facts.names.get(id) ?? `nodeid ${id}`;
  return { kind: 'node', time, node, change: isOn ? mode : `un${mode}`, seenBy: null, after: time, sources: [source] };
}

/** Null for a line that only opens an element whose contents follow. */
function changeIn(text: string, secrets: Secrets): SettingChange | null {
  const ids = [...text.matchAll(/\bid=["']([^"']+)/g)].map(([, id]) => id);
  const [, element, name, given] = /^(\S+) doing (?:create|modify) ([^=\s]+)=(.*)/.exec(text) ?? [];
  const parameter = name ?? /\sname="([^"]+)"/.exec(text)?.[1] ?? (text.includes('nvpair') ? ids.at(-1) : null) ?? null;
  const value = given ?? /\svalue="([^"]*)"/.exec(text)?.[1] ?? /@value=(.*)/.exec(text)?.[1];
  const setting = element ?? ids.at(-1) ?? /^(?:deletion of )?([\w.-]*[\w-])/.exec(text)?.[1];
  if (!setting || /^\+\+ \S+\/node\[[^/]*$/.test(text.replace(/: .*/, ''))) return null;
  // Such a line may remove only attributes of the element.
  const attribute = /^--.*: +@(.*)/.exec(text)?.[1]?.replaceAll('@', '');
  const removed = attribute === undefined ? setting : `${setting} ${attribute}`;
  if (/^(--|deletion)/.test(text)) return { setting: secrets.mask(removed), before: '', after: null, parameter: null };
  // An id that ends in a number doesn't tell which parameter it is.
  const after = value === undefined || /\d$/.test(parameter ?? '') ? '' : secrets.shown(parameter, value);
  return { setting: secrets.mask(setting), before: null, after, parameter };
}

/** The lines with which a node that was away catches up on changes that another node has logged already. */
function catchUps(changes: readonly Fact<'change'>[]): Set<Fact<'change'>> {
  const found = new Set<Fact<'change'>>();
  const latest = new Map<string, { text: string; time: number; witnesses: Set<string> }>();

  for (const fact of changes) {
    const { text, time, witness } = fact;
    const element = text.replace(/^\S+ +|: +@.*/g, '');
    const known = latest.get(element);
    if (known?.text !== text || known.witnesses.has(witness)) {
      latest.set(element, { text, time, witnesses: new Set([witness]) });
      continue;
    }

    known.witnesses.add(witness);
    if (time - known.time <= SAME_CHANGE_WINDOW_MS) continue;

    // A node that has logged other changes meanwhile was up to date, so this change was made again.
    const meanwhile = between(changes, known.time + SAME_CHANGE_WINDOW_MS, time - SAME_CHANGE_WINDOW_MS);
    if (!meanwhile.some((each) => each.witness === witness)) found.add(fact);
  }
  return found;
}

export function loggedChanges(facts: LogFacts, secrets: Secrets): (ConfigurationEvent | NodeEvent)[] {
  const events: (ConfigurationEvent | NodeEvent)[] = [];
  let last: (ConfigurationEvent & { changes: SettingChange[] }) | undefined;
  const restated = restatements(facts);
  const changes = facts.of('change').filter(({ text }) => !WRITTEN_BY_CLUSTER.test(text));
  const late = catchUps(changes.filter(({ text }) => /^[+-]/.test(text)));
  for (const fact of changes.filter((each) => !late.has(each))) {
    const { time, source } = fact;
    const isRestated = restated.has(fact);
    const mode = isRestated ? null : modeChange(fact, facts);
    if (mode) {
      const same = events.findLast(
        (each) => each.kind === 'node' && each.node === mode.node && each.change === mode.change,
      );
      if (!same || time - same.time > SAME_CHANGE_WINDOW_MS) events.push(mode);
      continue;
    }
    const change = isRestated || NODE_SET.test(fact.text) ? null : changeIn(fact.text, secrets);
    if (!change && !isRestated) continue;
    if (!last || time - last.time > SAME_CHANGE_WINDOW_MS) {
      last = { kind: 'configuration', time, changes: [], origin: null, isLogged: true, sources: [source] };
      events.push(last);
    }
    if (!change || last.changes.some(({ setting }) => change.setting.endsWith(setting))) continue;
    // The line that opened the event is its evidence only until one shows a change.
    if (last.changes.length === 0) last.sources.length = 0;
    last.changes.push(change);
    last.sources.push(source);
  }
  return events;
}

export function loggedAttributes(facts: LogFacts, secrets: Secrets): AttributeEvent[] {
  const reported = new Map<string, number>();
  return facts.of('attribute').flatMap(({ node, name, before, after, time, source }) => {
    const key = `${node} ${name} ${after}`;
    // A node that joins learns all attributes as new ones.
    if (before === '(unset)' && !name.startsWith('#health')) return [];
    if (time - (reported.get(key) ?? Number.NEGATIVE_INFINITY) <= SAME_CHANGE_WINDOW_MS) return [];
    reported.set(key, time);
    const shown = (value: string) => (value === '(unset)' ? null : secrets.shown(name, value));
    return {
      kind: 'attribute',
      time,
      node,
      setting: name,
      parameter: name,
      before: shown(before),
      after: shown(after),
      sources: [source],
    };
  });
}
