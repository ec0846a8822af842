import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { RELEASE } from '../../../src/kernel/release';
import { readLab } from '../../../src/lab/format/read-lab';
import { proveRepairs } from './prove';
import { wrongAttempts } from './routes';

const SLOW = { timeout: 600_000 };

/** One BMC's device claims both nodes, and the solution then adds the other's. */
async function solutionAfterSharedDevice(release: string) {
  const loaded = await labCatalogue().load('ipmi-fencing');
  const lab = readLab('ipmi-fencing', loaded.lab.files, 1, release);
  const attempts = wrongAttempts(lab).filter(({ steps }) =>
    steps.some(({ command }) => command.includes('node1,node2')),
  );

  for await (const result of proveRepairs(lab, await loaded.start(1), attempts))
    if (result.route === 'solution') return result;
  return expect.unreachable();
}

test('the proof fails for a judge that tries only the first fence device', SLOW, async () => {
  expect(await solutionAfterSharedDevice('1.3.0')).toMatchObject({
    passes: true,
    untold: ['false-fencing: The cluster may use bmc-node1 to fence node2, and that hits node1.'],
  });
});

test("today's judge refuses that work", SLOW, async () => {
  expect(await solutionAfterSharedDevice(RELEASE)).toMatchObject({ passes: false, untold: [] });
});
