import type { Glance } from '../../../engine/protocol';
import type { ResourceView } from '../../../engine/views/view';
import type { HistoryEntry } from '../../../world/history';
import type { Question } from '../../shared/state/predictions';

/** The machines that answer each question. */
export type Outcome = Readonly<Record<Question, readonly string[]>>;

type Cluster = Pick<Glance, 'machines' | 'resources'>;

/** The resource that is asked about: an address, else any that runs in one place. */
export function serviceOf({ resources }: Cluster): ResourceView | undefined {
  const single = Object.values(resources).filter(({ kind, isFenceDevice }) => kind === 'primitive' && !isFenceDevice);
  return single.find(({ address }) => address !== null) ?? single[0];
}

/** What came of a fault. A node that was away meanwhile hasn't kept its quorum, even if it is back. */
export function outcomeOf(before: Cluster, between: readonly HistoryEntry[], after: Cluster): Outcome {
  const nodes = Object.values(before.machines).flatMap(({ name, cluster }) => (cluster ? { name, ...cluster } : []));
  const wasAway = (name: string) =>
    between.some(({ kind, machine }) => machine === name && /^(power\.(off|crash)|corosync\.ended)$/.test(kind));
  // Where two shoot each other, nobody is left to say that it has worked.
  const wasFenced = ({ name, nodeName }: (typeof nodes)[number]) => {
    const fencings = between.filter(
      ({ kind, facts }) => kind.startsWith('pacemaker.fenc') && facts.node === nodeName && facts.action !== 'on',
    );
    const off = between.findLast(({ kind, machine }) => kind === 'power.off' && machine === name);
    return fencings.some(({ id, facts }) => facts.ok === true || (off !== undefined && off.id > id));
  };
  const places = after.resources[serviceOf(before)?.id ?? '']?.places ?? [];
  return {
    quorate: nodes.flatMap(({ name }) => (after.machines[name]?.cluster?.quorate && !wasAway(name) ? name : [])),
    fenced: nodes.filter(wasFenced).map(({ name }) => name),
    place: places.flatMap(({ machine, state }) => (state === 'started' ? machine : [])),
  };
}

export const isRight = (said: readonly string[], was: readonly string[]): boolean =>
  said.length === was.length && said.every((name) => was.includes(name));
