import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import type { ArrowView } from './placement-view';

export const colocationArrows = ({ constraints }: Cluster): ArrowView[] =>
  constraints.colocations.map(({ dependent, primary, score }) => ({
    kind: score > 0 ? 'with' : 'apart',
    from: dependent.id,
    to: primary.id,
    isMandatory: Math.abs(score) >= INFINITY,
    score,
  }));

/** A symmetrical constraint has two arrows: one for starting, and the reverse for stopping. */
export const orderArrows = ({ constraints }: Cluster): ArrowView[] =>
  constraints.orderings.flatMap((ordering) => {
    if (ordering.form !== 'pair' || ordering.kind === 'Serialize') return [];

    const { first, next, kind } = ordering;
    if (next.task !== 'start' && next.task !== 'stop') return [];

    return { kind: next.task, from: first.resource.id, to: next.resource.id, isMandatory: kind === 'Mandatory' };
  });
