/** What is wrong with a value or a line, where stating it doesn't make that plain. */

import { type Effect, effectsBetween, factOf } from '../../lab/effects';
import { nameIn, topicOf } from '../../lab/effects/fact';
import type { Translated } from '../../text/translated';
import { factContrast, isSecret } from '../contrast';
import { isSamePlace } from '../edits/likeness';
import { isTypo } from '../edits/tokens';
import type { Model } from '../model/model';
import { lineName } from '../quotation';
import { reversed } from '../repair/fact-updates';
import type { Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Cure } from './cure';
import type { Inquiry } from './inquiry';
import type { Link } from './links';
import { CHAIN } from './messages';
import { factsText } from './statements';

/** That the copy has removed a thing says little without what it has made of that kind. */
function additionFor({ subject, key, now }: Effect, changes: readonly Effect[]): Effect | undefined {
  const isOfKind = (each: Effect) => each.subject === subject && topicOf(each.key) === topicOf(key);
  const made = now ? [] : changes.filter((each) => isOfKind(each) && each.now && !each.was.now && !each.isDetail);
  return made.find((each) => isTypo(nameIn(each.key), nameIn(key))) ?? made[0];
}

/** The copy's side of the stated facts, and where the student has that value already. */
export function valueRemark({ world, work }: Inquiry, cure: Cure, stated: readonly [Link, ...Link[]]): Translated[] {
  const changes = effectsBetween(world, cure.world);
  const differing = stated.map(({ wanted }) => wanted).filter(({ now, was }) => now !== was.now);
  const contrast = factContrast([...differing, ...differing.flatMap((each) => additionFor(each, changes) ?? [])]);

  const { key, now, was } = stated[0].wanted;
  if (typeof now !== 'string' || typeof was.now !== 'string' || now === was.now || isSecret(key)) return contrast;

  const kindOf = (text: string) => text.replace(/\d/g, '');
  const opposite = changes.find(
    (each) => kindOf(each.key) === kindOf(key) && each.now === was.now && each.was.now === now,
  );
  // If several values have been stated, a remark on one of them would be unclear.
  if (stated.some(({ wanted }) => wanted.now !== now))
    return stated.some(({ wanted }) => wanted === opposite) ? [CHAIN.bothSwapped] : contrast;
  if (opposite) return [CHAIN.swapped, factsText([reversed(opposite)])];

  const peer = topicOf(key) === 'setting' && work.lab.machines.find((each) => factOf(world, each, key).now === now);
  return peer ? [...contrast, CHAIN.alreadyOn(peer)] : contrast;
}

/** That one of `lines` is one of the skipped `steps`, typed on a machine for which the lab doesn't give it. */
export function machineRemark(model: Model, lines: readonly PlayedLine[], steps: readonly Line[]): Translated[] {
  for (const { line } of lines) {
    const step = steps.find((each) => !isSamePlace(line, each) && model.nearest.likeness.of(line, each) === 1);
    if (step && !model.vouchesFor(line)) return [CHAIN.misplaced(lineName(line), line.machine, step.machine)];
  }
  return [];
}
