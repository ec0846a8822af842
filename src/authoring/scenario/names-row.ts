/** The names of what the repair creates. They are the students' choice, unless the author demands them. */
import { uniqueId } from '../lab-yaml';
import { celCall, celText } from '../proposals/effect';
import { primitivesOf } from '../proposals/selectors';
import { mayHaveDamage } from './files';
import { DEMANDS, MESSAGES, OUTCOMES } from './messages';
import type { Demand, Row, Scenario } from './model';
import { selectorOf } from './services';
import { rowOf } from './setting-checks';
import type { Subject } from './subject';

export function namesRow(scenario: Scenario, { starts }: Subject): Row | undefined {
  const earlier = primitivesOf(starts.broken).flatMap(({ id, parents }) => [id, ...parents]);
  const kind = mayHaveDamage(scenario) ? 'inspection' : 'goal';
  const demands = new Map<string, Demand>();

  for (const primitive of primitivesOf(starts.repaired)) {
    const resource = celCall('resource', selectorOf(primitive, starts.repaired));

    for (const name of [primitive.id, ...primitive.parents].filter((each) => !earlier.includes(each))) {
      const holds = `${celText(name)} in [${resource}.id] + ${resource}.parents`;
      const test = { kind, checks: [{ holds, otherwise: MESSAGES.notSo }] } as const;
      demands.set(name, {
        id: uniqueId(`name ${name}`, []),
        text: DEMANDS.called(name),
        isDefault: false,
        differs: true,
        test,
      });
    }
  }
  return rowOf(
    { id: 'names', name: MESSAGES.names, demands: [...demands.values()] },
    OUTCOMES.asSetUp,
    OUTCOMES.stopped,
  );
}
