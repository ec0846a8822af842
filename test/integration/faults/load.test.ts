import { expect, test } from 'vitest';
import type { Fault } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

const LOAD: Fault = { kind: 'load', machine: 'node1', average: 20 };
const WARNINGS = 'journalctl -b | grep -c "High CPU load detected"';

async function cluster() {
  const simulation = Simulation.ofFork(await startWorld('ready', 1));
  const run = async (command: string) => (await simulation.command('node1', command, { limit: 200_000 })).stdout;
  const inject = (fault: Fault) => simulation.runtime.transact((world) => injectFault(world, fault));
  const pass = (seconds: number) => simulation.runtime.run(simulation.world.now + seconds * 1000);

  await run('pcs host auth -u hacluster -p centos node1; pcs cluster setup demo node1 --start --enable --wait');
  return { run, inject, pass };
}

test('a load that outlasts a reboot climbs from 0 again, and Pacemaker warns of it again', async () => {
  const { run, inject, pass } = await cluster();
  inject(LOAD);
  await pass(300);

  inject({ kind: 'power', machine: 'node1', action: 'reset' });
  await pass(90);

  const [minute, five] = (await run('cat /proc/loadavg')).split(' ').map(Number);
  expect(minute).toBeGreaterThan(10);
  expect(five).toBeLessThan(6);
  expect(Number(await run(WARNINGS))).toBeGreaterThan(0);
});

test('Pacemaker warns of a load that began while its machine was paused', async () => {
  const { run, inject, pass } = await cluster();
  inject({ kind: 'power', machine: 'node1', action: 'pause' });
  inject(LOAD);
  inject({ kind: 'power', machine: 'node1', action: 'thaw' });
  await pass(70);

  expect(Number(await run(WARNINGS))).toBeGreaterThan(0);
});

test('a slow disk raises the load only while an agent waits for it', async () => {
  const { run, inject, pass } = await cluster();
  await run('pcs property set stonith-enabled=false; dnf -qy install python3');
  await run('pcs resource create app ocf:heartbeat:Dummy op stop timeout=60 --wait');

  inject({ kind: 'disk', machine: 'node1', action: 'slow' });
  await pass(60);
  expect(await run('cat /proc/loadavg')).toMatch(/^0\.02 /);

  await run('pcs resource disable app');
  await pass(25);
  for (const command of ['cat /proc/loadavg', "python3 -c 'import os; print(os.getloadavg()[0])'"])
    expect(Number.parseFloat(await run(command)), command).toBeGreaterThan(0.25);
});
