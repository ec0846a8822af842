import { runOnWorkers } from '../../engine/stress/pool';
import { answerStress } from '../../engine/stress/worker';
import { startWorld } from '../../lab/worlds/worlds';
import type { Bench } from './figure';

/** The stress test of `after-nfs` in one thread. Processor time includes the threads that compile and collect garbage. */
export const stressBench: Bench = async () => {
  const world = await startWorld('after-nfs', 1);
  const before = process.cpuUsage();
  const times: number[] = [];
  const finished = () => {
    const { user, system } = process.cpuUsage(before);
    times.push((user + system) / 1e6);
  };
  await runOnWorkers([answerStress], world, {}, { planned: () => {}, finished });
  return [
    { name: 'stress test: first fault', unit: 'CPU s', value: times[1] as number, isCompared: true },
    // Two cores share the scenarios.
    { name: `stress test: ${times.length} scenarios`, unit: 'CPU s', value: times.at(-1) as number, isCompared: true },
  ];
};
