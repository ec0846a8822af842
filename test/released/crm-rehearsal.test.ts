import { expect, test } from 'vitest';
import { reviewCluster } from '../../src/analysis/review';
import { machinesOf } from '../integration/machines';
import { exportedWorld } from './exported-world';

test('a rehearsal that 1.3.0 made from the crm shell’s output still gets its advice in crm', async () => {
  const { simulation, run } = machinesOf(exportedWorld('1.3.0/worlds/crm-rehearsal.json.gz'));
  // The nodes have both tools, so only the stored choice speaks for crm.
  await run('web1', 'pcs property set maintenance-mode=true');

  const { findings } = reviewCluster(simulation.world);
  const cures = findings.flatMap(({ commands = [] }) => commands.map(({ text }) => text));

  expect(cures).toContain('crm configure property maintenance-mode=false');
  expect(cures.filter((cure) => cure.includes('pcs '))).toEqual([]);
});
