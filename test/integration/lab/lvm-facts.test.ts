import { expect, test } from 'vitest';
import { lvmFacts } from '../../../src/analysis/facts/lvm';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { logTo } from '../../../src/machine/log';
import { Simulation } from '../../../src/simulation/simulation';
import { mayStorageDiffer } from '../../../src/storage/changes';
import type { Machine } from '../../../src/world/machine';

test('the facts follow every change of a shared disk or of the settings, and outlast other changes', async () => {
  const simulation = Simulation.ofFork(await startWorld('after-iscsi-client', 1));
  const facts = () => lvmFacts({ world: simulation.world, machine: simulation.world.machines.node2 as Machine });
  const after = async (machine: string, command: string) => {
    expect((await simulation.command(machine, command)).status).toBe(0);
    return facts();
  };
  const setting = (line: string) => after('node2', `echo '${line}' > /etc/lvm/lvmlocal.conf`);
  expect((await setting('devices { use_devicesfile = 0 }')).vgs).toEqual({});
  expect(Object.keys((await after('node1', 'vgcreate data /dev/sdb')).vgs)).toEqual(['data']);
  expect((await after('node1', 'lvcreate -L 400M -n one data')).vgs.data?.lvs.one?.filesystem).toBe('');
  const made = await after('node1', 'mkfs.xfs /dev/data/one');
  expect(made.vgs.data?.lvs.one?.filesystem).toBe('xfs');

  const before = simulation.world;
  simulation.runtime.transact((world) =>
    logTo(world, world.machines.node2 as Machine, { identifier: 'a', message: 'b' }),
  );
  expect(mayStorageDiffer(before, simulation.world)).toBe(false);
  expect(facts()).toBe(made);

  expect((await setting('devices { use_devicesfile = 0 filter = ["r|.*|"] }')).vgs).toEqual({});
});
