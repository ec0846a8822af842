/** An imported exercise is proved and watched with the code of recorded scenarios. */
import { expect, test } from 'vitest';
import { commonRow } from '../../../src/authoring/scenario/compare';
import { scenarioOfBuilt } from '../../../src/authoring/scenario/edit';
import { proveScenario } from '../../../src/authoring/scenario/prove';
import { opened } from './notebook';

async function scenarioFrom(...lines: string[]) {
  const { importer } = await opened(lines.join('\n'));
  return scenarioOfBuilt((await importer.build()).files);
}

test('a goal that is met only on the way counts, and an unchecked line is named', async () => {
  const scenario = await scenarioFrom(
    'oak# systemctl stop chronyd',
    'oak# useradd kim',
    'oak# chage -M 90 kim',
    'oak# systemctl start chronyd',
  );

  expect(scenario.files?.['lab.yaml']).toContain('latched: true');
  expect(await proveScenario(scenario)).toMatchObject({ holds: true, loose: [{ line: 'oak# chage -M 90 kim' }] });
});

test("a promise's fault is played on the exercise's own machines", { timeout: 300_000 }, async () => {
  const scenario = await scenarioFrom(
    'Use oak (10.1.1.1) and elm (10.1.1.2).\n',
    'oak# pcs resource create vip IPaddr2 ip=10.1.1.9 cidr_netmask=24',
  );

  expect(await commonRow(scenario, 'power')).toMatchObject({
    id: expect.stringMatching(/^power-(oak|elm)$/),
    repaired: { isGood: true },
  });
});
