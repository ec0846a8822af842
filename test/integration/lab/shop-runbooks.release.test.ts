import { expect, test } from 'vitest';
import { runbookOf } from '../../../src/explain/runbook/runbook';
import { runbookText } from '../../../src/explain/runbook/text';
import { workOfScript } from '../../../src/explain/work/script-work';
import { built, failedDisasters, scriptOf, shop, start, stepsOf } from './shop-designs';

const { lab } = shop;

test.each(['solution.sh', 'solution-san.sh', 'solution-replication.sh'])(
  'the runbook of %s drops a slip, and builds a shop that survives everything',
  { timeout: 600_000 },
  async (file) => {
    const work = workOfScript(start, stepsOf(`node1# psc detour\n${scriptOf(file)}`));
    const runbook = await runbookOf(lab, work, 'en');
    const text = runbookText(lab, runbook, 'en');

    expect(text).not.toContain('detour');
    expect(runbook.passes).toBe(true);

    // Its lines have had the whole test. Their printed form needs only a disaster that takes the mirror and the fencing.
    expect(await failedDisasters(await built(text), ['stale-copy'])).toEqual([]);
  },
);
