import type { Cluster } from '../pacemaker/scheduler/model/cluster';
import type { ConstraintView } from './site-view';

/** A cluster's location, colocation and ordering constraints, as pairs. */
export function constraintsOf(
  { constraints: { locations, colocations, orderings } }: Cluster,
  machineOf: (node: string) => string | undefined,
): ConstraintView[] {
  return [
    ...locations.flatMap(({ resource, scores }) =>
      [...scores].map(
        ([{ name }, score]) =>
          ({ kind: 'location', resource: resource.id, other: machineOf(name) ?? name, score }) as const,
      ),
    ),
    ...colocations.map(
      ({ dependent, primary, score }) =>
        ({ kind: 'colocation', resource: dependent.id, other: primary.id, score }) as const,
    ),
    ...orderings
      .filter(({ direction, kind }) => direction !== 'reverse' && kind !== 'Serialize')
      .flatMap(({ first, next }) =>
        [next]
          .flat()
          .flatMap(({ resource }) =>
            [first].flat().map((step) => ({ kind: 'order', resource: resource.id, other: step.resource.id }) as const),
          ),
      ),
  ];
}
