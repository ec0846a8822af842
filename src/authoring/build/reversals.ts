/** A cleanup, an alternative or a bad example tends to undo an earlier step, in whatever words the text introduces it. */
import { isOfCluster } from '../../lab/effects/fact';
import { effectsBetween } from '../../lab/effects/facts';
import type { Value } from '../../lab/grading/state/entries';
import { pcsForm } from '../../simulation/scripts/pcs-form';
import type { World } from '../../world/world';
import type { ExerciseStep } from '../explicit/model';
import { isMentioned } from '../patterns';

interface Change {
  readonly id: string;
  readonly step: ExerciseStep;
  readonly from?: Value;
  readonly to?: Value;
}

/** Each pattern is for `id=value`. Exercises enter these states only to leave them again. */
const PAUSES = [
  / meta target-role( at boot)?=Stopped$/i,
  / (meta is-managed|property stonith-enabled)( at boot)?=false$/,
  / (node standby|node maintenance|meta maintenance|property maintenance-mode)( at boot)?=(true|on)$/,
  / service \S+ running=false$/,
  / power=(?!running)/,
];
const MOVES = /\bpcs resource (move|ban)/;
const INSTRUCTS_CLUSTER = /^(sudo )?pcs (resource|constraint|node) /;
/** Before the cluster takes something over, it is often tried by hand. */
const IN_USE = / (service \S+ running|mount \S+)$/;

/** What a step is typed for, without what a package, a mount or the cluster brings along. */
function changesBy(step: ExerciseStep, before: World, after: World): Change[] {
  const effects = effectsBetween(before, after);
  const changesAny = (topic: string) => effects.some(({ key }) => key.startsWith(`${topic} `));
  const installs = changesAny('package');
  const mounts = changesAny('mount');
  const typed = [step.reading.file, step.text, ...step.input].join('\n');
  const instructsCluster = INSTRUCTS_CLUSTER.test(pcsForm(step.text));

  const isBroughtAlong = (subject: string, key: string) => {
    if (instructsCluster && !isOfCluster(subject)) return !key.startsWith('node ');
    if (installs) return !key.startsWith('package ');
    if (key.startsWith('setting ')) return !isMentioned(typed, key.split(/[ ./]/).at(-1) ?? '');
    return (mounts && key.startsWith('file ')) || /^op .* on-fail$/.test(key);
  };

  return effects
    .filter(({ subject, key, isAutomatic, isDetail }) => !isAutomatic && !isDetail && !isBroughtAlong(subject, key))
    .flatMap(({ subject, key, was, now, boot }) => [
      { id: `${subject} ${key}`, step, from: was.now, to: now },
      { id: `${subject} ${key} at boot`, step, from: was.boot, to: boot },
    ])
    .filter(({ from, to }) => from !== to);
}

/** A list that only grows, such as a group's members, keeps what the earlier step gave. */
function keepsAll({ from, to }: Change): boolean {
  const itemsOf = (value?: Value) => String(value).split(/[\s,]+/);
  return itemsOf(from).every((item) => itemsOf(to).includes(item));
}

const isPause = ({ id, to, step }: Change) =>
  PAUSES.some((pause) => pause.test(`${id}=${to}`)) || MOVES.test(pcsForm(step.text));

/** Replacing a value that the earlier step didn't give, such as a package's default, reverses nothing. */
function reverses(later: Change, earlier: Change): boolean {
  const { from, to, step } = earlier;
  if (isPause(earlier)) return false;

  return later.to === from || (typeof to === 'string' && isMentioned(step.text, to) && !keepsAll(later));
}

/** From a step's index to that of the earliest step whose change it undoes or replaces. */
export function reversalsIn(
  steps: readonly ExerciseStep[],
  worldBefore: (index: number) => World,
): Map<number, number> {
  const latest = new Map<string, Change>();
  const found: { later: Change; earlier: Change }[] = [];
  let lastBuilding = -1;

  for (const step of steps) {
    const changes = changesBy(step, worldBefore(step.index), worldBefore(step.index + 1));
    const reversed = changes.flatMap((later) => {
      const earlier = latest.get(later.id);
      return earlier && reverses(later, earlier) ? { later, earlier } : [];
    });

    found.push(...reversed);
    for (const change of changes) latest.set(change.id, change);
    if (changes.length > 0 && reversed.length === 0) lastBuilding = step.index;
  }

  const reversals = new Map<number, number>();
  for (const { later, earlier } of found) {
    const { index } = later.step;
    if (IN_USE.test(later.id) && index < lastBuilding) continue;

    reversals.set(index, Math.min(earlier.step.index, reversals.get(index) ?? index));
  }
  return reversals;
}
