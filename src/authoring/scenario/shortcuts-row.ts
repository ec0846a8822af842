/** Guards against cheap cures, such as switching fencing off, with the trial `weaknesses`. */

import { restrictionCauses } from '../../analysis/diagnosis/placement';
import { flushed } from '../../lab/grading/flush';
import { findWeaknesses } from '../../lab/grading/weaknesses';
import type { Weakness } from '../../lab/grading/weaknesses/weakness';
import type { World } from '../../world/world';
import { isBuild } from './edit';
import { DEMANDS, MESSAGES, OUTCOMES } from './messages';
import type { Row, Scenario } from './model';
import type { Subject } from './subject';
import { worldOf } from './worlds';

/** A location constraint that the author wrote is the task. One that a move left behind is reported by the review. */
function isDeliberate({ id, resources = [], machines = [] }: Weakness, world: World): boolean {
  const causes = resources.flatMap((service) => machines.flatMap((node) => restrictionCauses(world, service, node)));

  return id === 'takeover-forbidden' && causes.length > 0 && causes.every(({ kind }) => kind === 'banned');
}

/** Students may leave the weaknesses that the author's repair leaves. */
export async function shortcutsRow(scenario: Scenario, { starts }: Subject): Promise<Row> {
  const found = await findWeaknesses(starts.broken, starts.repaired);
  const tolerated = [...new Set(found.map(({ id }) => id))];

  // What the repair leaves of the damage is allowed too, because the start has it.
  const healthy = isBuild(scenario) ? undefined : await flushed(await worldOf(scenario, 'healthy'));
  const left = healthy ? await findWeaknesses(healthy, starts.repaired) : [];
  const meant = found.filter((each) => isDeliberate(each, starts.repaired)).map(({ text }) => text.en);
  const texts = new Map([...found, ...left].map(({ text }) => [text.en, text]));
  const warnings = [...texts.values()].filter(({ en }) => !meant.includes(en));

  return {
    id: 'shortcuts',
    group: 'kept',
    picture: 'review',
    name: MESSAGES.shortcuts,
    broken: { isGood: true, text: OUTCOMES.isReference },
    repaired: {
      isGood: warnings.length === 0,
      text: warnings.length > 0 ? OUTCOMES.allowed(warnings.length) : OUTCOMES.noneNew,
    },
    warnings,
    demands: [
      {
        id: 'weaknesses',
        text: DEMANDS.noWeakness,
        isDefault: true,
        differs: false,
        test: { kind: 'weaknesses', tolerated },
      },
    ],
  };
}
