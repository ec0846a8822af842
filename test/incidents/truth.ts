/** What really happened in a generated incident, from the simulator's history. Nothing here comes from the account's code. */

import type { HistoryEntry } from '../../src/world/history';
import type { Generated } from './generate';

export type Span = readonly [from: number, to: number];

export const resourceOf = ({ facts }: HistoryEntry): string => String(facts.resource ?? '').replace(/:\d+$/, '');

/** A service that was started by hand enters the history when a probe finds it. */
export const withFound = (incident: Generated): Generated => ({
  ...incident,
  history: incident.history.map((entry) =>
    entry.kind === 'resource.found' && entry.facts.rc === 0 ? { ...entry, kind: 'resource.started' } : entry,
  ),
});

/** When a resource ran, or was promoted, on each node. */
export function activity(
  { history, commands }: Generated,
  resource: string,
  role: 'running' | 'promoted',
): Map<string, Span[]> {
  const spans = new Map<string, Span[]>();
  const since = new Map<string, number>();
  const paused = new Set<string>();
  const end = (node: string, time: number) => {
    const from = since.get(node);
    if (from !== undefined) spans.set(node, [...(spans.get(node) ?? []), [from, Math.max(from, time)]]);
    since.delete(node);
    paused.delete(node);
  };
  const gains = role === 'running' ? ['resource.started', 'resource.migrated'] : ['resource.promoted'];
  const losses = role === 'running' ? ['resource.stopped'] : ['resource.stopped', 'resource.demoted'];
  for (const entry of history) {
    const { kind, time, facts } = entry;
    const node = String(facts.node ?? entry.machine);
    const isOwn = resourceOf(entry) === resource;
    if (isOwn && gains.includes(kind) && !since.has(node)) since.set(node, time);
    else if (isOwn && losses.includes(kind)) end(node, time);
    else if (kind === 'power.off' || kind === 'power.crash' || (kind === 'fault.process' && facts.what === resource))
      end(node, time);
    else if (kind === 'power.paused' && since.has(node)) {
      end(node, time);
      paused.add(node);
    } else if (kind === 'power.resumed' && paused.delete(node)) since.set(node, time);
    else if (isOwn && kind === 'resource.failed' && facts.operation === 'monitor' && facts.rc === 7) {
      // Something was broken by hand: by the last command on that node.
      const typed = commands.findLast(
        (command) => command.machine === node && command.time <= time && command.time > time - 120_000,
      );
      end(node, typed && typed.time > (since.get(node) ?? 0) ? typed.time : time);
    }
  }
  for (const node of [...since.keys()]) end(node, Number.POSITIVE_INFINITY);
  return spans;
}

/** The times in which it served on no node, after it first had. */
export function downtimes(incident: Generated, resource: string, role: 'running' | 'promoted'): Span[] {
  const [first, ...rest] = [...activity(incident, resource, role).values()].flat().sort(([a], [b]) => a - b);
  const gaps: Span[] = [];
  let reached = first?.[1] ?? Number.NEGATIVE_INFINITY;
  if (first) gaps.push([Number.NEGATIVE_INFINITY, first[0]]);
  for (const [from, to] of rest) {
    if (from > reached) gaps.push([reached, from]);
    reached = Math.max(reached, to);
  }
  return reached < Number.POSITIVE_INFINITY ? [...gaps, [reached, Number.POSITIVE_INFINITY]] : gaps;
}

/** The resources that are services, each with the role that makes it one. */
export function servicesOf({ history }: Generated): Map<string, 'running' | 'promoted'> {
  const having = (kind: string) => history.filter((entry) => entry.kind === kind).map(resourceOf);
  return new Map([
    ...having('resource.started')
      .filter((id) => !/^(fence-|ilo$)/.test(id))
      .map((id) => [id, 'running'] as const),
    ...having('resource.promoted').map((id) => [id, 'promoted'] as const),
  ]);
}

/** Whether the cluster noticed anything between two times that bears on a resource, or on any. */
export const wasNoticed = ({ history }: Generated, [from, to]: Span, resource?: string): boolean =>
  history.some(
    (entry) =>
      entry.time >= from &&
      entry.time <= to &&
      ((entry.kind === 'pacemaker.membership' && (entry.facts.lost as string[]).length > 0) ||
        (/^resource\.(failed|stopped|demoted)$/.test(entry.kind) &&
          resourceOf(entry) === (resource ?? resourceOf(entry)))),
  );

export interface Root {
  readonly kind: 'node' | 'shutdown' | 'daemon' | 'fencing' | 'change' | 'failure';
  readonly node: string;
  readonly resource: string;
}

const ROOTS: Readonly<Record<string, Root['kind']>> = {
  'power.off': 'node',
  'power.crash': 'node',
  'power.paused': 'node',
  'fault.injected': 'node',
  'link.down': 'node',
  'power.shutdown': 'shutdown',
  'pacemaker.stopping': 'shutdown',
  'pacemaker.fencing': 'fencing',
  'pacemaker.configured': 'change',
  'resource.failed': 'failure',
};

/** The first thing done to a node of the cluster that had consequences; null if nothing had any. */
export function rootOf(incident: Generated): (Root & { readonly time: number }) | null {
  const { history, began, to } = incident;
  const members = new Set(history.filter(({ kind }) => kind === 'pacemaker.started').map(({ machine }) => machine));
  const services = servicesOf(incident);
  const effect = history.find(
    (entry) =>
      entry.time >= began &&
      (entry.kind === 'resource.failed' ||
        (entry.kind === 'fault.process' && entry.facts.signal === 'KILL' && !services.has(String(entry.facts.what))) ||
        (entry.kind === 'token.lost' && wasNoticed(incident, [entry.time, entry.time + 10_000])) ||
        entry.kind === 'pacemaker.fencing' ||
        (/^resource\.(stopped|demoted)$/.test(entry.kind) &&
          downtimes(incident, resourceOf(entry), services.get(resourceOf(entry)) ?? 'running').some(
            ([from]) => from === entry.time,
          ) &&
          services.has(resourceOf(entry)))),
  );
  if (!effect || effect.time > to) return null;
  const candidates = history.filter(
    ({ time, machine }) => time >= Math.max(began, effect.time - 30_000) && time <= effect.time && members.has(machine),
  );
  for (const entry of candidates) {
    const { kind, facts, machine, time } = entry;
    const isDaemon = kind === 'fault.process' && !services.has(String(facts.what));
    const root = isDaemon ? (facts.signal === 'KILL' ? 'daemon' : 'node') : ROOTS[kind];
    if (root) return { kind: root, node: String(facts.node ?? machine), resource: resourceOf(entry), time };
  }
  return { kind: 'change', node: '', resource: '', time: effect.time };
}
