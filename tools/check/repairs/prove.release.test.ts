import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Lab } from '../../../src/lab/format/model';
import { parseScript } from '../../../src/simulation/scripts/script';
import { proveRepairs } from './prove';
import { wrongAttempts } from './routes';

const SLOW = { timeout: 600_000 };

/** One BMC's device claims both nodes, and the solution then adds the other's. */
async function solutionAfterSharedDevice(changes: Partial<Lab> = {}) {
  const loaded = await labCatalogue().load('ipmi-fencing');
  const lab = { ...loaded.lab, ...changes };
  const attempts = wrongAttempts(loaded.lab).filter(({ steps }) =>
    steps.some(({ command }) => command.includes('node1,node2')),
  );

  for await (const result of proveRepairs(lab, await loaded.start(1), attempts))
    if (result.route === 'solution') return result;
  return expect.unreachable();
}

test('the proof fails for a lab that passes anything', SLOW, async () => {
  expect(await solutionAfterSharedDevice({ goals: [], exam: [] })).toMatchObject({
    passes: true,
    told: ['false-fencing'],
    untold: ["web doesn't come back. This happened in the test “node2 loses power”."],
  });
});

test('the real lab refuses that work', SLOW, async () => {
  expect(await solutionAfterSharedDevice()).toMatchObject({ passes: false, untold: [] });
});

/** In a lab that passes anything, and whose solution changes nothing. */
async function judgementOf(script: string) {
  const loaded = await labCatalogue().load('lost-uplink');
  const lab = { ...loaded.lab, goals: [], exam: [], solutions: [] };
  const attempt = { file: 'attempt.sh', steps: parseScript(script) };

  for await (const result of proveRepairs(lab, await loaded.start(1), [attempt])) return result;
  return expect.unreachable();
}

test('a caution excuses no scenario that fails for another reason', SLOW, async () => {
  const { told, untold } = await judgementOf('node1# chmod 777 /var/log\nnode2# rm -f /var/www/html/index.html');

  expect(told).toEqual(['worldWritable']);
  expect(untold).toContainEqual(expect.stringContaining('HTTP error 403'));
});

test('a caution excuses the scenarios that fail for its own weakness', SLOW, async () => {
  expect(await judgementOf('node1# pcs cluster disable node2')).toMatchObject({
    told: ['cluster-partly-enabled'],
    untold: [],
  });
});
