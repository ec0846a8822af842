import { expect, test } from 'vitest';
import { injectFault } from '../../src/faults/inject';
import { startWorld } from '../../src/lab/worlds/worlds';
import { writeFile } from '../../src/machine/files';
import { Simulation } from '../../src/simulation/simulation';
import type { Machine } from '../../src/world/machine';
import { machinesOf } from '../integration/machines';

async function idleCluster(skips: boolean): Promise<Simulation> {
  const simulation = Simulation.ofFork(await startWorld('after-nfs', 1));
  const { runtime } = simulation;
  if (!skips) {
    runtime.onTurn = () => {
      const { steadyMonitors, ...world } = runtime.world;
      if (steadyMonitors) runtime.kernel.restore(world);
    };
  }
  await runtime.run(runtime.world.now + 200_000);
  return simulation;
}

const holderOf = ({ world }: Simulation) => Object.values(world.machines).find(({ nfsd }) => nfsd)?.name as string;

const CHANGES: Record<string, (simulation: Simulation) => unknown> = {
  'an export is withdrawn': (simulation) => simulation.command(holderOf(simulation), 'exportfs -ua'),
  'an address is deleted': (simulation) =>
    simulation.command(holderOf(simulation), 'ip address del 192.168.90.250/24 dev eth1'),
  'the server loses power': (simulation) =>
    simulation.runtime.transact((world) =>
      injectFault(world, { kind: 'power', machine: holderOf(simulation), action: 'off' }),
    ),
};

test.each(Object.entries(CHANGES))('skipping monitors changes no event and no log line when %s', async (_, change) => {
  const [skipping, running] = await Promise.all(
    [true, false].map(async (skips) => {
      const simulation = await idleCluster(skips);
      const idleSteps = simulation.runtime.steps;
      const since = simulation.world.now;
      await change(simulation);
      await simulation.runtime.run(since + 90_000);
      const { history, machines } = simulation.world;
      const events = history.filter(({ time }) => time >= since).map(({ id, cause, ...entry }) => entry);
      return { idleSteps, events, logs: Object.values(machines).map(({ log }) => log.slice(-100)) };
    }),
  );
  expect(skipping?.events.map(({ kind }) => kind)).toContain('resource.started');
  expect(skipping?.events).toEqual(running?.events);
  expect(skipping?.logs).toEqual(running?.logs);
  expect(skipping?.idleSteps).toBeLessThan((running?.idleSteps ?? 0) / 2);
});

test("an administrator's own agent is never skipped, since it may read the clock", async () => {
  const simulation = await idleCluster(true);
  const due = Math.round((simulation.world.epoch + simulation.world.now) / 1000) + 100;
  const agent = '/usr/lib/ocf/resource.d/heartbeat/Dummy';
  for (const node of ['node1', 'node2', 'node3', 'node4'])
    await simulation.command(node, `sed -i '2i [ "$1" = monitor ] && [ $(date +%s) -gt ${due} ] && exit 1' ${agent}`);
  await simulation.command('node1', 'pcs resource create timed ocf:heartbeat:Dummy');
  await simulation.runtime.run((due + 12) * 1000 - simulation.world.epoch);
  const failure = simulation.world.history.find(
    ({ kind, facts }) => kind === 'resource.failed' && facts.resource === 'timed',
  );
  expect(failure?.facts.operation).toBe('monitor');
});

test('a monitor that runs a command of the administrator is never skipped, since it may read a log', async () => {
  const { simulation, run, onBoth, wait } = machinesOf(await startWorld('after-practice-pair', 1));
  await onBoth('touch /var/log/job.log');
  await run(
    'node1',
    "pcs resource create job anything binfile=/usr/bin/sleep cmdline_options=infinity 'monitor_hook=! grep -q FATAL /var/log/job.log'",
  );
  await wait(200);

  // A shell would leave other traces, which wake the monitors anyway.
  simulation.runtime.transact((world) => {
    for (const node of ['node1', 'node2'])
      writeFile(world.machines[node] as Machine, '/var/log/job.log', 'FATAL\n', { time: world.epoch + world.now });
  });
  await simulation.runtime.run(simulation.world.now + 15_000);

  const failures = simulation.world.history.filter(({ kind }) => kind === 'resource.failed');
  expect(failures.map(({ facts }) => facts.resource)).toContain('job');
});
