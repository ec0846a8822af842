/** What is wrong with a value or a line, where stating it doesn't make that plain. */

import { effectsBetween } from '../../lab/effects';
import type { Translated } from '../../text/translated';
import { isSamePlace } from '../edits/likeness';
import { hasValue } from '../edits/tokens';
import { brief } from '../line-names';
import type { Model } from '../model/model';
import { reversed } from '../repair/fact-updates';
import type { Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Cure } from './cure';
import type { Inquiry } from './inquiry';
import type { Link } from './links';
import { CHAIN, lineName } from './messages';
import { factsText } from './statements';

const ADDRESS_OR_IQN = /^(\d+\.\d+\.\d+\.\d+(\/\d+)?|iqn\.\S+)$/;

/** That a value is swapped with another, or else the wanted one, if it is easily misread and the lab's text gives it anyway. */
export function valueRemark({ world, work }: Inquiry, cure: Cure, stated: readonly [Link, ...Link[]]): Translated[] {
  const { key, now, was } = stated[0].wanted;
  if (typeof now !== 'string' || typeof was.now !== 'string' || now === was.now) return [];

  const kindOf = (text: string) => text.replace(/\d/g, '');
  const opposite = effectsBetween(world, cure.world).find(
    (each) => kindOf(each.key) === kindOf(key) && each.now === was.now && each.was.now === now,
  );
  // If several values have been stated, a remark on one of them would be unclear.
  if (stated.some(({ wanted }) => wanted.now !== now))
    return stated.some(({ wanted }) => wanted === opposite) ? [CHAIN.bothSwapped] : [];
  if (opposite) return [CHAIN.swapped, factsText([reversed(opposite)])];

  return ADDRESS_OR_IQN.test(now) && hasValue(work.lab.text.en, now) ? [CHAIN.passesWith(now)] : [];
}

/** That one of `lines` is one of the skipped `steps`, typed on a machine for which the lab doesn't give it. */
export function machineRemark(model: Model, lines: readonly PlayedLine[], steps: readonly Line[]): Translated[] {
  for (const { line } of lines) {
    const step = steps.find((each) => !isSamePlace(line, each) && model.nearest.likeness.of(line, each) === 1);
    if (step && !model.vouchesFor(line)) return [CHAIN.misplaced(lineName(brief(line)), line.machine, step.machine)];
  }
  return [];
}
