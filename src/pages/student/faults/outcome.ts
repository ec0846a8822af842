import type { ClusterSnapshot } from '../../../engine/protocol';
import { matchesKind } from '../../../kernel/history-kinds';
import { entryOf } from '../../../kernel/records';
import type { ResourceView } from '../../../views/cluster-view';
import type { HistoryEntry } from '../../../world/history';
import type { Question } from '../../shared/state/predictions';

/** For each question, the machines that make up its answer. */
export type Outcome = Readonly<Record<Question, readonly string[]>>;

type Cluster = Pick<ClusterSnapshot, 'machines' | 'resources'>;

/** Picks the resource to ask about: one with an IP address, or else any primitive that is not a fence device. */
export function serviceOf({ resources }: Cluster): ResourceView | undefined {
  const single = Object.values(resources).filter(({ kind, isFenceDevice }) => kind === 'primitive' && !isFenceDevice);
  return single.find(({ address }) => address !== null) ?? single[0];
}

/**
 * Derives the actual outcome from the history. A node that left in between did not keep quorum, even if it has
 * rejoined.
 */
export function outcomeOf(before: Cluster, between: readonly HistoryEntry[], after: Cluster): Outcome {
  const nodes = Object.values(before.machines).flatMap(({ name, cluster }) => (cluster ? { name, ...cluster } : []));
  const wasAway = (name: string) =>
    between.some(
      ({ kind, machine }) => machine === name && matchesKind(kind, ['corosync.ended', 'power.crash', 'power.off']),
    );
  // When two nodes fence each other, no node may survive to report success, so a later power-off counts too.
  const wasFenced = ({ name, nodeName }: (typeof nodes)[number]) => {
    const fencings = between.filter(
      ({ kind, facts }) =>
        matchesKind(kind, ['pacemaker.fenced', 'pacemaker.fencing']) &&
        facts.node === nodeName &&
        facts.action !== 'on',
    );
    const off = between.findLast(({ kind, machine }) => kind === 'power.off' && machine === name);
    return fencings.some(({ id, facts }) => facts.ok === true || (off !== undefined && off.id > id));
  };
  const places = entryOf(after.resources, serviceOf(before)?.id ?? '')?.places ?? [];
  return {
    quorate: nodes.flatMap(({ name }) =>
      entryOf(after.machines, name)?.cluster?.quorate && !wasAway(name) ? name : [],
    ),
    fenced: nodes.filter(wasFenced).map(({ name }) => name),
    place: places.flatMap(({ machine, state }) => (state === 'started' ? machine : [])),
  };
}

export const isRight = (predicted: readonly string[], actual: readonly string[]): boolean =>
  predicted.length === actual.length && predicted.every((name) => actual.includes(name));
