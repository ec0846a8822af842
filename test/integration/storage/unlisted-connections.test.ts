import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

test.each([
  ['node1', 'ss -tn', 'ss: listing the connections of DRBD is not simulated\n'],
  ['node1', 'ss -tln', ''],
  ['host', 'ss -tn', ''],
])('beside a mirror, %s# %s says %j', async (machine, command, said) => {
  const simulation = Simulation.ofFork(await startWorld('after-practice-drbd', 1));

  expect(await simulation.command(machine, command)).toMatchObject({ status: 0, stderr: said });
});
