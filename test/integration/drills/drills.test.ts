/** What administrators type to see whether their cluster survives. */
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const NODES = 'node1.example.com node2.example.com';

let pair: World;
let simulation: Simulation;

async function type(machine: string, command: string): Promise<string> {
  const { stdout, stderr } = await simulation.command(machine, command, { limit: 600_000 });
  return stdout + stderr;
}

beforeAll(async () => {
  simulation = new Simulation(await startWorld('ready', 1));
  await type(
    'node1',
    `pcs host auth -u hacluster -p centos ${NODES}; pcs cluster setup pair ${NODES} --start --wait=120
     pcs property set stonith-enabled=false; pcs resource create app ocf:pacemaker:Dummy --wait`,
  );
  pair = simulation.closed();
}, 60_000);

beforeEach(() => {
  simulation = Simulation.ofFork(pair);
});

test.each([
  ['c', 'crashed', 0],
  ['o', 'off', 0],
  ['b', 'running', 1],
])('the magic key %s takes a node out of the cluster', async (key, power, boots) => {
  await type('node1', `echo ${key} > /proc/sysrq-trigger`);
  expect(await type('node2', 'sleep 60; pcs resource')).toContain('Started node2');
  expect(simulation.world.machines.node1).toMatchObject({ power, boot: pair.machines.node1!.boot + boots });
  expect(await type('node2', 'cat /var/log/cluster/corosync.log')).toContain('A processor failed');
});

test('a stopped executor holds up the work until it goes on', async () => {
  await type('node1', 'kill -STOP $(pidof pacemaker-execd); pcs resource disable app; sleep 15');
  expect(await type('node2', 'pcs resource')).not.toContain('Stopped');
  await type('node1', 'kill -CONT $(pidof pacemaker-execd); sleep 2');
  expect(await type('node2', 'pcs resource')).toContain('Stopped');
  expect(await type('node1', 'sleep 60; journalctl | grep -c unresponsive')).toBe('2\n');
});

test('pacemakerd replaces a daemon at its fifth silence, and the work is done', async () => {
  const state = 'ps -o stat= -C pacemaker-controld';
  await type('node1', 'kill -STOP $(pidof pacemaker-controld); pcs resource disable app');
  expect(await type('node1', `sleep 28; ${state}; sleep 8; ${state}`)).toMatch(/^Ts *\nSs/);
  expect(await type('node2', 'sleep 10; pcs resource')).toContain('Stopped');
});

test('the last node with quorum stops only by force, or with all', async () => {
  await type('node2', 'pcs cluster stop');
  expect(await type('node1', 'pcs cluster stop')).toContain('loss of the quorum');
  expect(await type('node1', `pcs cluster stop ${NODES}`)).not.toContain('Error');
});
