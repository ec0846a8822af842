import { type Effect, factOf } from '../../lab/effects';
import { resourceIn } from '../../lab/effects/fact';
import { effectsOf, isInEffect } from './history';
import type { Inquiry } from './inquiry';
import type { Origin } from './origin';

/** The student has updated another resource with the wanted parameter, which the solution's one doesn't have. */
export function onOtherResource({ model, world }: Inquiry, { subject, key, was }: Effect): Origin | undefined {
  const solved = model.replay?.before(model.replay.played.length);
  if (!solved || !resourceIn(subject) || !key.startsWith('parameter ') || was.now !== false) return undefined;

  const isStray = (effect: Effect) =>
    effect.key === key && effect.now && isInEffect(effect, world) && !factOf(solved, effect.subject, key).now;
  const played = model.attempts.findLast(
    (each) => /^pcs \S+ update /.test(each.line.command) && effectsOf(each).some(isStray),
  );
  return played && { kind: 'set', played, isMistake: true };
}
