import { expect, test } from 'vitest';
import { afterCommands } from '../../../src/analysis/causes/cure';
import { stressBaselineOf } from '../../../src/analysis/stress/baseline';
import { runScenario } from '../../../src/analysis/stress/run';
import { scenariosOf } from '../../../src/analysis/stress/scenarios';
import { stressWorker } from '../../../src/engine/stress/worker';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { after } from '../stress-runs';

const PAGE = '/var/www/html/index.html';
const POWER_OFF = 'power-off:node1';

/** A website on node1's XFS volume, in a cluster that has been quiet for so long that it needs no time to settle. */
const quietSite = (...lines: string[]) =>
  after(
    startWorld('after-apache', 1),
    'node1# pcs resource move ha_httpd node1.example.com --wait',
    'node1# mountpoint /var/www/html && sleep 60',
    ...lines,
  );

test('a page that was written just before the stress test outlives a power cut', async () => {
  const world = await quietSite(`node1# rm ${PAGE}; echo 'New page' > ${PAGE}`);
  const worker = stressWorker();

  const planned = await worker({ world, options: {} });
  const scenario = 'scenarios' in planned && planned.scenarios.find(({ id }) => id === POWER_OFF);
  if (!scenario) throw new Error(`no scenario ${POWER_OFF}`);

  expect(await worker({ scenario })).toMatchObject({ result: { verdict: 'passed', findings: [] } });
});

test('a file that a cure writes outlives a power cut', async () => {
  const withoutPage = await stressBaselineOf(await quietSite(`node1# rm ${PAGE}; sleep 120`));

  const cured = await afterCommands(withoutPage, [{ machine: 'node1', text: `echo 'New page' > ${PAGE}` }]);
  const scenario = cured && scenariosOf(cured, {}).find(({ id }) => id === POWER_OFF);
  if (!scenario) throw new Error(`no scenario ${POWER_OFF}`);

  expect(await runScenario(cured, scenario)).toMatchObject({ verdict: 'passed', findings: [] });
});
