// Parameters and directives with right and wrong values. tools/probes/experiments.py recorded the real programs.
import { beforeAll, describe, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';
import { functions, groups } from './experiments.recorded.json';

let prepared: World;
beforeAll(async () => {
  const simulation = Simulation.ofFork(await startWorld('san', 1));
  // The recording computer had wget, which the apache agent prefers to curl.
  expect(await simulation.command('node1', 'dnf -y install httpd wget && setenforce 0')).toMatchObject({ status: 0 });
  prepared = simulation.world;
});

describe.each(Object.entries(groups))('%s', (_, experiments) => {
  test.each(experiments)('experiment %#', async ({ script, prints }) => {
    const { stdout } = await Simulation.ofFork(prepared).command('node1', `DISK=/dev/sdb\n${functions}\n${script}`);
    expect(stdout, script).toBe(prints);
  });
});
