import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import { Role } from '../../pacemaker/scheduler/model/role';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import type { ArrowView } from './placement-view';

/** An arrow says "then start" or "then stop", which would misstate an order that mixes the two. */
const PRECEDING = { start: ['start', 'promote'], stop: ['stop', 'demote'] };
const ROLES: Partial<Record<Role, ArrowView['role']>> = {
  [Role.Promoted]: 'promoted',
  [Role.Unpromoted]: 'unpromoted',
};

export const colocationArrows = ({ constraints }: Cluster): ArrowView[] =>
  constraints.colocations.map(({ dependent, primary, primaryRole, score }) => ({
    kind: score > 0 ? 'with' : 'apart',
    from: dependent.id,
    to: primary.id,
    isMandatory: Math.abs(score) >= INFINITY,
    score,
    role: ROLES[primaryRole],
  }));

/** A symmetrical constraint has two arrows: one for starting, and the reverse for stopping. */
export const orderArrows = ({ constraints }: Cluster): ArrowView[] =>
  constraints.orderings.flatMap((ordering) => {
    if (ordering.form !== 'pair' || ordering.kind === 'Serialize') return [];

    const { first, next, kind } = ordering;
    if (next.task !== 'start' && next.task !== 'stop') return [];
    if (!PRECEDING[next.task].includes(first.task)) return [];

    const role = first.task === 'promote' ? 'promoted' : undefined;
    return { kind: next.task, from: first.resource.id, to: next.resource.id, isMandatory: kind === 'Mandatory', role };
  });

/** One arrow a constraint, for a lab's nodes: an order's reverse would only repeat it. */
export const constraintArrows = (cluster: Cluster): ArrowView[] => [
  ...colocationArrows(cluster),
  ...orderArrows(cluster).filter(({ kind }) => kind === 'start'),
];
