/** What simulating corosync costs: `node tools/run.mjs bench/corosync.ts`. Simulated seconds per second of the wall. */
import { performance } from 'node:perf_hooks';
import { clusterWorld, TestCluster } from '../src/corosync/testcluster';
import { report } from './report';

/** Least simulated seconds per second of an idle cluster of four nodes. */
const IDLE_GOAL = 10_000;

function ratePerSecond(simulatedMs: number, act: () => void): number {
  const begin = performance.now();
  act();
  return simulatedMs / (performance.now() - begin);
}

const ready = new TestCluster(clusterWorld(4)).up().world;
const rates = {
  idle: ratePerSecond(86_400_000, () => {
    const test = new TestCluster(ready);
    // In steps of a second, as a page would ask for them.
    for (let second = 0; second < 86_400; second++) test.run(1000);
  }),
  'partition and heal, every 20 s': ratePerSecond(2_000_000, () => {
    const test = new TestCluster(ready);
    for (let times = 0; times < 50; times++) {
      test.partition(['node1', 'node2'], ['node3', 'node4']);
      test.run(20_000);
      test.heal();
      test.run(20_000);
    }
  }),
  'one pair cut, forming for ever': ratePerSecond(600_000, () => {
    const test = new TestCluster(ready);
    test.partition(['node1'], ['node4']);
    test.run(600_000);
  }),
};
for (const [name, value] of Object.entries(rates))
  report([{ name, unit: 'simulated s/s', value, goal: name === 'idle' ? IDLE_GOAL : undefined, atLeast: true }]);

/** Nodes that start at once, then break into halves and heal: ms of the processor for each. */
for (const count of [4, 16, 32]) {
  const test = new TestCluster(clusterWorld(count));
  const names = Object.keys(test.world.machines);
  const spent = [
    () => test.up(),
    () => test.partition(names.slice(0, count / 2), names.slice(count / 2)),
    () => test.heal(),
  ].map((act) => {
    const begin = process.cpuUsage();
    act();
    test.run(90_000);
    return Math.round(process.cpuUsage(begin).user / 1000);
  });
  console.log(`${count} nodes: ${spent[0]} ms to join, ${spent[1]} to split, ${spent[2]} to heal`);
}
