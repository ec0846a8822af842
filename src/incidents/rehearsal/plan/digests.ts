/**
 * The status section holds MD5 digests of parameters. Those of a password could be cracked, and would no longer fit the
 * masked one. All are replaced by digests that lead the scheduler to the same decision.
 */
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { DefinitionChange, HistoryEntry } from '../../../pacemaker/scheduler/model/history';
import type { History } from '../../../pacemaker/scheduler/model/resource';
import { deviceDigests, hasStaleDevice } from '../../../pacemaker/scheduler/plan/device-digests';
import { digestTask, parameterDigest } from '../../../pacemaker/scheduler/state/status/digests';
import type { Element } from '../../../world/xml';
import { childNamed, copyElement, walk } from '../../../xml/walk';
import { MASK } from '../../secrets';

const OUTDATED = '0'.repeat(32);

const keyOf = (...names: (string | undefined)[]) => names.join('\n');

function entriesOf({ nodes }: Cluster): Map<string, { history: History; entry: HistoryEntry }> {
  const histories = nodes.flatMap((node) => node.histories);
  return new Map(
    histories.flatMap((history) =>
      history.entries.map((entry) => [keyOf(history.node.id, history.id, entry.id), { history, entry }] as const),
    ),
  );
}

/** crm_report blanks passwords. That is no change, unless the digest of the other parameters shows one. */
function changeOf(real: Cluster, { resource, node }: History, entry: HistoryEntry): DefinitionChange {
  const change = real.definitionChange(resource, node, entry);
  const blanked = [...real.parameters(resource, node)].filter(([, value]) => value === MASK);
  const { 'op-secure-params': names = '', 'op-secure-digest': digest } = entry.xml.attributes;
  const canTell = digest !== undefined && blanked.every(([name]) => names.split(' ').includes(name));
  return change === 'private' || (blanked.length > 0 && !canTell) ? 'none' : change;
}

/** A copy of the masked cluster's CIB. */
export function withNewDigests(real: Cluster, masked: Cluster): Element {
  const cib = copyElement(masked.cib);
  const [before, after] = [entriesOf(real), entriesOf(masked)];

  function renew(attributes: Element['attributes'], key: string): void {
    const [old, now] = [before.get(key), after.get(key)];
    for (const name of ['op-secure-digest', 'op-secure-params']) delete attributes[name];
    const change = old && now ? changeOf(real, old.history, old.entry) : 'restart';
    const parameters =
      now &&
      masked.digestParameters(now.history.resource, digestTask(now.entry), now.entry.intervalMs, now.history.node);
    if (attributes['op-digest'] !== undefined)
      attributes['op-digest'] = parameters && change === 'none' ? parameterDigest(parameters) : OUTDATED;
    if (attributes['op-restart-digest'] === undefined) return;
    const fixed = attributes['op-force-restart']?.split(/\s+/);
    const counted = [...(parameters ?? [])].filter(([name]) => fixed?.includes(name) ?? true);
    attributes['op-restart-digest'] = change === 'restart' ? OUTDATED : parameterDigest(new Map(counted));
  }

  function unfencingDigest(name: string, kind: 'all' | 'secure'): string {
    const [old, now] = [real.node(name), masked.node(name)];
    return old && now && !hasStaleDevice(real, old) ? deviceDigests(masked, now)[kind] : OUTDATED;
  }

  for (const state of childNamed(cib, 'status')?.children ?? []) {
    const { id, uname = '' } = state.attributes;
    for (const { name, attributes, children } of walk(state)) {
      if (attributes.name === '#digests-all') attributes.value = unfencingDigest(uname, 'all');
      if (attributes.name === '#digests-secure') attributes.value = unfencingDigest(uname, 'secure');
      if (name === 'lrm_resource')
        for (const entry of children)
          renew(entry.attributes, keyOf(masked.node(uname)?.id ?? id, attributes.id, entry.attributes.id));
    }
  }
  return cib;
}
