import { matchesKind } from '../../../kernel/history-kinds';
import type { HistoryEntry, HistoryKind, StoredHistoryEntry } from '../../../world/history';

/** One line of the demo's story. `time` is in milliseconds since the first fault. */
export type Step = { readonly id: number; readonly time: number } & Event;

type Event =
  | { readonly kind: 'power' | 'cable' | 'token'; readonly node: string }
  | { readonly kind: 'cut'; readonly node: string; readonly peers: readonly string[] }
  | { readonly kind: 'membership' | 'rejoined'; readonly partitions: readonly (readonly string[])[] }
  | { readonly kind: 'quorum'; readonly node: string; readonly votes: number; readonly of: number }
  | { readonly kind: 'fenced'; readonly node: string; readonly by: string }
  | { readonly kind: 'failover'; readonly node: string }
  | { readonly kind: 'two-quorums' | 'split-brain'; readonly nodes: readonly string[] };

/** The last member of the demo's group: once it has started, the service is up. */
const SERVICE = 'website';
/** Nodes report the same event within this many milliseconds of each other. */
const SAME_EVENT_WINDOW_MS = 1_000;

const names = (fact: StoredHistoryEntry['facts'][string] | undefined): string[] =>
  Array.isArray(fact) ? fact.map(String) : [];

/** The machines that reported each ring. */
function partitionsOf(reports: readonly HistoryEntry[]): string[][] {
  const rings = [...new Set(reports.map(({ facts }) => facts.ring))];
  return rings.map((ring) => reports.flatMap(({ facts, machine }) => (facts.ring === ring && machine) || []).sort());
}

function eventOf(entry: HistoryEntry, history: readonly HistoryEntry[]): Event | null {
  const { facts, time } = entry;
  const node = entry.machine ?? '';
  const nearby = (kind: HistoryKind) =>
    history.filter((other) => other.kind === kind && Math.abs(other.time - time) < SAME_EVENT_WINDOW_MS);
  const alike = nearby(entry.kind);
  const isFirst = alike[0] === entry;
  switch (entry.kind) {
    case 'power.off': {
      const fencing = history.findLast(
        ({ id, kind, facts }) =>
          id < entry.id && matchesKind(kind, ['pacemaker.fenced', 'pacemaker.fencing']) && facts.node === node,
      );
      return fencing?.kind === 'pacemaker.fencing' ? null : { kind: 'power', node };
    }
    case 'link.unplugged':
      return { kind: 'cable', node };
    case 'fault.injected': {
      const cuts = alike.filter((other) => other.time === time && other.machine === node);
      return cuts[0] === entry ? { kind: 'cut', node, peers: cuts.map(({ facts }) => String(facts.to)) } : null;
    }
    case 'token.lost':
      return isFirst ? { kind: 'token', node } : null;
    case 'membership.formed':
      if (isFirst && names(facts.left).length > 0) return { kind: 'membership', partitions: partitionsOf(alike) };
      return isFirst && names(facts.members).length > 1 ? { kind: 'rejoined', partitions: partitionsOf(alike) } : null;
    case 'quorum.lost':
      return { kind: 'quorum', node, votes: Number(facts.votes), of: Number(facts.expected) };
    case 'danger.two-partitions':
      return { kind: 'two-quorums', nodes: names(facts.machines) };
    case 'pacemaker.fenced':
      return facts.ok ? { kind: 'fenced', node: String(facts.node), by: String(facts.by) } : null;
    case 'resource.started': {
      if (facts.resource !== SERVICE) return null;
      const twice = nearby('danger.active-twice').find(({ facts }) => facts.what === SERVICE);
      return twice ? { kind: 'split-brain', nodes: names(twice.facts.machines) } : { kind: 'failover', node };
    }
    default:
      return null;
  }
}

/** Reduces what the simulation has recorded to the few steps that a newcomer should follow. */
export function narrate(history: readonly HistoryEntry[]): Step[] {
  const steps = history.flatMap((entry) => {
    const event = eventOf(entry, history);
    return event ? [{ ...event, id: entry.id, time: entry.time }] : [];
  });
  const start = steps[0]?.time ?? 0;
  return steps.map((step) => ({ ...step, time: step.time - start }));
}
