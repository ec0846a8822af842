/** Shares a search among workers. It imports no simulator, so a page can run it. */
import type { World } from '../world/world';
import { Explanations } from './explanations';
import type { States } from './explorer';
import type { Coverage, SearchResult } from './finding';
import type { Harm } from './harm';
import type { Sweep } from './plan';
import type { SearchActivity } from './progress';
import type { SearchAnswer, SearchWorker } from './protocol';
import { Tally } from './tally';

export interface SearchOptions {
  /** The number of schedules. */
  readonly budget?: number;
  /** False leaves out causes and cures, and gives one finding for each kind of harm. */
  readonly findsCures?: boolean;
  readonly onProgress?: (coverage: Coverage) => void;
  /** Called when a pair is begun, and when its results are in. */
  readonly onActivity?: (activity: SearchActivity, coverage: Coverage) => void;
  /** Once it is true, no more schedules or cures are tried, and what was found is only confirmed. */
  readonly isCancelled?: () => boolean;
}

export const DEFAULT_BUDGET = 1500;

/**
 * A sweep knows the states of all sweeps that are at least this far before it in the plan, and of no others. So this many
 * can run at once, and the result doesn't depend on how many do.
 */
const LAG = 16;

const GRAVEST_FIRST: readonly Harm['kind'][] = [
  'lost-writes',
  'two-writers',
  'promoted-twice',
  'active-twice',
  'no-node-left',
  'stays-down',
];

/** The same world and budget give the same result with any workers. Without a cluster, it covers no schedules. */
export async function search(
  workers: readonly SearchWorker[],
  world: World,
  options: SearchOptions = {},
): Promise<SearchResult> {
  const { budget = DEFAULT_BUDGET, findsCures = true, isCancelled } = options;
  await onEach(workers, (ask) => ask({ world }));
  const planOf = async (round: number) => (await workers[0]?.({ round }))?.plan ?? [];
  let plan = await planOf(0);
  const tally = new Tally(budget, plan);
  const unsent = new Map(workers.map((worker): [SearchWorker, States[]] => [worker, []]));
  for (let round = 1; plan.length > 0 && tally.remaining > 0 && !isCancelled?.(); round++) {
    await sweepAll(unsent, plan, tally, options);
    if (tally.remaining > 0) plan = await planOf(round);
  }
  const requests = tally.leads.map(([kind, leads]) => ({ kind, leads, findsCures }));
  const explanations = new Explanations(requests, isCancelled);
  await onEach(workers, (ask) => explanations.employ(ask));
  const findings = GRAVEST_FIRST.flatMap((kind) => explanations.found.get(kind) ?? []);
  return { findings, coverage: tally.coverage, ...(isCancelled?.() && { isCancelled: true }) };
}

/** Runs one round. `unsent` has the states that each worker has yet to be told. */
async function sweepAll(
  unsent: ReadonlyMap<SearchWorker, States[]>,
  plan: readonly Sweep[],
  tally: Tally,
  { onProgress, onActivity, isCancelled }: SearchOptions,
): Promise<void> {
  const answers = new Map<number, SearchAnswer>();
  const sleepers: (() => void)[] = [];
  let begun = 0;
  let counted = 0;
  const report = () =>
    onActivity?.({ trying: plan[begun - 1] as Sweep, sightings: [...tally.sightings] }, tally.coverage);

  await onEach([...unsent.keys()], async (ask) => {
    while (begun < plan.length && tally.remaining > 0 && !isCancelled?.()) {
      if (begun >= counted + LAG) {
        await new Promise<void>((wake) => sleepers.push(wake));
        continue;
      }
      const at = begun++;
      report();
      const { states } = answers.get(at - LAG) ?? {};
      answers.delete(at - LAG);
      if (states) for (const list of unsent.values()) list.push(states);
      const learned = unsent.get(ask)?.splice(0) ?? [];
      answers.set(at, await ask({ sweep: plan[at] as Sweep, limit: tally.remaining, learned }));
      for (; answers.has(counted) && tally.remaining > 0; counted++)
        tally.add(plan[counted] as Sweep, answers.get(counted)?.trials ?? []);
      onProgress?.(tally.coverage);
      report();
      for (const wake of sleepers.splice(0)) wake();
    }
  });
}

/** Gives each worker the same job, and waits for all of them or for the first failure. */
function onEach(workers: readonly SearchWorker[], job: (ask: SearchWorker) => Promise<unknown>): Promise<void> {
  let running = workers.length;
  return new Promise((resolve, reject) => {
    for (const worker of workers) job(worker).then(() => --running === 0 && resolve(), reject);
  });
}
