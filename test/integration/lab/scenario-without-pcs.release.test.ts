import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compareScenario } from '../../../src/authoring/scenario/compare';
import { newScenario, withTests } from '../../../src/authoring/scenario/edit';
import { proveScenario } from '../../../src/authoring/scenario/prove';

test('the lazy ways are not ruled out on a cluster that has only crm', { timeout: 300_000 }, async () => {
  const lines = readFileSync('labs/debian-crm/solution.sh', 'utf8').replace(/^.*lab answer.*\n/gm, '');
  const recorded = {
    ...newScenario('crm', { world: 'after-debian', machines: ['node1', 'node2'], lines }),
    damage: 'node1# crm configure property maintenance-mode=true\n',
    repair: 'node1# crm configure property maintenance-mode=false\n',
    tickets: { en: { title: 'A ticket', text: 'Something is wrong.' } },
  };
  const { rows } = await compareScenario(recorded);

  const proof = await proveScenario(withTests(recorded, rows));

  expect(proof).toMatchObject({ startFails: true, repairPasses: true, lacksPcs: true });
});
