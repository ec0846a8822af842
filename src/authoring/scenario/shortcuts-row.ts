/** Guards against cheap cures, such as switching fencing off, with the trial `weaknesses`. */

import { flushed } from '../../lab/grading/flush';
import { findWeaknesses } from '../../lab/grading/weaknesses';
import { DEMANDS, MESSAGES, OUTCOMES } from './messages';
import type { Row, Scenario } from './model';
import type { Subject } from './subject';
import { worldOf } from './worlds';

/** Students may leave the weaknesses that the author's repair leaves. */
export async function shortcutsRow(scenario: Scenario, { starts }: Subject): Promise<Row> {
  const found = await findWeaknesses(starts.broken, starts.repaired);
  const tolerated = [...new Set(found.map(({ id }) => id))];

  // What the repair leaves of the damage is allowed too, because the start has it.
  const healthy = scenario.damage.trim() === '' ? undefined : await flushed(await worldOf(scenario, 'healthy'));
  const left = healthy ? await findWeaknesses(healthy, starts.repaired) : [];
  const warnings = [...new Map([...found, ...left].map(({ text }) => [text.en, text])).values()];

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
