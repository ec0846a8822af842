import { type Baseline, baselineOf } from '../../analysis/stress/baseline';
import { runScenario } from '../../analysis/stress/run';
import { scenariosOf } from '../../analysis/stress/scenarios';
import { startWorld } from '../../lab/worlds/worlds';
import { Explorer, type Trial } from '../../search/explorer';
import type { Sweep } from '../../search/plan';
import type { SearchWorker } from '../../search/protocol';
import { DEFAULT_BUDGET, search } from '../../search/search';
import { searchWorker } from '../../search/worker';
import { type Bench, type Figure, processorMs } from './figure';

/** Every so many merged schedules, one is played again in full. */
const SAMPLE = 10;

async function powerOffMs(baseline: Baseline): Promise<number> {
  const scenarios = scenariosOf(baseline, { kinds: ['power-off'] }).filter(({ faults }) => faults.length > 0);
  const repeated = Array.from({ length: 10 }, () => scenarios).flat();
  const total = await processorMs(async () => {
    for (const scenario of repeated) await runScenario(baseline, scenario, { explain: false });
  });
  return total / repeated.length;
}

/** The percentage whose verdict is another without merging. */
async function misjudged(baseline: Baseline, merged: readonly (readonly [Sweep, Trial])[]): Promise<number> {
  const explorer = new Explorer(baseline);
  const verdict = (trial: Trial | null) => `${trial?.harms.map(({ kind }) => kind)}`;
  const sample = merged.filter((_, at) => at % SAMPLE === 0);
  let count = 0;
  for (const [sweep, trial] of sample) if (verdict(await explorer.try(sweep, trial.atMs)) !== verdict(trial)) count++;
  return (100 * count) / sample.length;
}

/** The default search in one thread. The power-off scenarios come after it, when their code has been optimized. */
export const searchBench: Bench = async () => {
  const figures: Figure[] = [];
  for (const name of ['pair', 'trio']) {
    const world = await startWorld(`after-practice-${name}`, 1);
    const baseline = await baselineOf(world);
    const worker = searchWorker();
    const merged: [Sweep, Trial][] = [];
    const watched: SearchWorker = async (request) => {
      const answer = await worker(request);
      for (const trial of answer.trials ?? [])
        if ('sweep' in request && trial.end === 'merged') merged.push([request.sweep, trial]);
      return answer;
    };
    const value = (await processorMs(() => search([watched], world, { findsCures: false }))) / DEFAULT_BUDGET;
    figures.push(
      { name: `search, ${name}: a schedule`, unit: 'CPU ms', value },
      { name: `search, ${name}: a power-off scenario`, unit: 'CPU ms', value: await powerOffMs(baseline) },
      { name: `search, ${name}: misjudged by merging`, unit: '%', value: await misjudged(baseline, merged), limit: 2 },
    );
  }
  return figures;
};
