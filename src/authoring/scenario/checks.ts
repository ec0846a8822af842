/** Tries a demand's checks with the grader's own code, so that a row says what a lab will do. */
import { worldFacts } from '../../analysis/facts/world-facts';
import { memoize } from '../../kernel/memoize';
import { compilePredicate, holds } from '../../lab/expressions/predicate';
import { readLab } from '../../lab/format/read-lab';
import type { CheckFile } from '../../lab/format/schema';
import { failureOf } from '../../lab/grading/checks';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';

const CHECKS_KEPT = 200;

const compiled = memoize((json: string) => {
  const goals = [{ id: 'goal', text: '-', checks: [{ otherwise: '-', ...JSON.parse(json) }] }];
  const lab = {
    id: 'check',
    title: '-',
    world: 'bare',
    machines: ['node1'],
    goals,
  };
  const files = { 'lab.yaml': JSON.stringify(lab), 'en.md': '-', 'solution.sh': 'node1# true' };
  return readLab(null, files).goals.flatMap(({ checks }) => checks);
}, CHECKS_KEPT);

export const isTrue = (condition: string, world: World): boolean =>
  holds(compilePredicate(condition), worldFacts(world), world);

export async function passes(checks: readonly CheckFile[], world: World): Promise<boolean> {
  try {
    for (const file of checks) {
      if (file.holds !== undefined && !isTrue(file.holds, world)) return false;

      for (const check of file.holds === undefined ? compiled(JSON.stringify(file)) : [])
        if (await failureOf(check, world)) return false;
    }
    return true;
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return false;
  }
}
