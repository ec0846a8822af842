import { isGuessed } from '../../../authoring/explicit/checksum';
import type { Correction, ExplicitExercise } from '../../../authoring/explicit/model';
import { readAs } from '../../shared/notebook/readings';

/** Lets the steps follow a machine that was renamed or removed. A step that loses its only machine becomes a question. */
export function machineChanges(
  { steps, settings }: ExplicitExercise,
  before: readonly string[],
  after: readonly string[],
): Correction[] {
  const { nodes } = settings;
  const gone = before.filter((name) => !after.includes(name));
  const added = after.filter((name) => !before.includes(name));
  const isAffected = (names: readonly string[]) => names.some((name) => gone.includes(name));
  const followed = (names: readonly string[]) =>
    names.flatMap((name) => (gone.includes(name) ? (added[gone.indexOf(name)] ?? []) : name));

  const corrections = steps
    .filter(({ reading }) => isAffected(reading.machines))
    .flatMap((step) => {
      const { machines, node, doubts } = step.reading;
      const left = followed(machines);
      if (left.length > 0) return [readAs(step, { machines: left, node }), readAs(step, { doubts })];

      const asked = new Set(doubts).add('machine');
      return [readAs(step, { machines: after.slice(0, 1) }), readAs(step, { doubts: [...asked] })];
    });

  if (nodes && isAffected(nodes)) corrections.push({ kind: 'settings', settings: { nodes: followed(nodes) } });
  if (gone.length > 0 && isGuessed(settings, 'before'))
    corrections.push({ kind: 'settings', settings: { before: undefined } });
  return corrections;
}

/** As `machineChanges`, for a cluster's nodes: a step on all of them is also done on those that join, and asks if it should. */
export function nodeChanges(
  exercise: ExplicitExercise,
  before: readonly string[],
  after: readonly string[],
): Correction[] {
  const changes = machineChanges(exercise, before, after);
  if (after.every((name) => before.includes(name))) return changes;

  const asked = exercise.steps.flatMap((step) => {
    const { machines, node, doubts } = step.reading;
    const question = readAs(step, { doubts: [...new Set(doubts).add('machine')] });
    const isOnAll = before.length > 1 && before.every((name) => machines.includes(name));
    if (!isOnAll) return machines.some((name) => before.includes(name) && !after.includes(name)) ? question : [];

    const others = machines.filter((name) => !before.includes(name));
    return [readAs(step, { machines: [...new Set([...after, ...others])], node }), question];
  });
  return [...changes, ...asked];
}
