import { expect, test } from 'vitest';
import { clustersOf, findNode } from '../../../src/analysis/facts/clusters';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { machinesOf } from '../machines';

const INSTALL = 'apt-get update -qq; apt-get install -qqy pacemaker corosync; sleep 40';

test("each of Debian's default clusters has its own machine, although all call it node1", async () => {
  const { simulation, run } = machinesOf(await startWorld('after-debian', 1));
  const members = () => clustersOf(simulation.world).map(({ nodes }) => nodes.map(({ machine }) => machine.name));

  await run('node2', INSTALL);
  expect(members()).toEqual([['node2']]);
  expect(findNode(simulation.world, 'node1')).toBeUndefined();

  await run('node1', INSTALL);
  expect(members()).toEqual([['node1'], ['node2']]);
  expect(findNode(simulation.world, 'node2')?.cluster.machine.name).toBe('node2');
}, 60_000);
