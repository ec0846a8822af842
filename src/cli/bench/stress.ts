import { stressTest } from '../../analysis/stress/stress-test';
import { startWorld } from '../../lab/worlds/worlds';
import type { Bench } from './figure';

/** The stress test of `after-nfs` in one thread. Processor time includes the threads that compile and collect garbage. */
export const stressBench: Bench = async () => {
  const world = await startWorld('after-nfs', 1);
  const before = process.cpuUsage();
  const times: number[] = [];
  for await (const _ of stressTest(world)) {
    const { user, system } = process.cpuUsage(before);
    times.push((user + system) / 1e6);
  }
  return [
    { name: 'stress test: first fault', unit: 'CPU s', value: times[1] as number, limit: 1 },
    // Two cores share the scenarios.
    { name: `stress test: ${times.length} scenarios`, unit: 'CPU s', value: times.at(-1) as number, limit: 20 },
  ];
};
