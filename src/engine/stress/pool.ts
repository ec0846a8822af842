import type { ScenarioResult } from '../../analysis/stress/run';
import type { Scenario, ScenarioOptions } from '../../analysis/stress/scenarios';
import type { World } from '../../world/world';

/** A worker is first given the world, and answers with its scenarios. It then runs one scenario a request. */
export type StressRequest =
  | { readonly world: World; readonly options: ScenarioOptions }
  | { readonly scenario: Scenario };
export type StressAnswer =
  | { readonly scenarios: readonly Scenario[] }
  | { readonly result: ScenarioResult }
  | { readonly error: string };

export type StressWorker = (request: StressRequest) => Promise<StressAnswer>;

/** Each worker holds and compiles a whole simulator. More would have too few scenarios each to make up for that. */
export const WORKERS_MAX = 16;

export interface StressListener {
  planned(scenarios: readonly Scenario[]): void;
  /** Scenarios end in any order. */
  finished(result: ScenarioResult): void;
}

/** Shares the scenarios of a stress test among workers. The results don't depend on how many there are. */
export async function runOnWorkers(
  workers: readonly StressWorker[],
  world: World,
  options: ScenarioOptions,
  listener: StressListener,
): Promise<void> {
  let waiting: Scenario[] | undefined;
  const work = async (ask: StressWorker) => {
    let request: StressRequest | undefined = { world, options };
    while (request) {
      const answer: StressAnswer = await ask(request);
      if ('error' in answer) throw new Error(answer.error);
      if ('result' in answer) listener.finished(answer.result);
      else if (!waiting) {
        waiting = [...answer.scenarios];
        listener.planned(answer.scenarios);
      }
      const scenario = waiting?.shift();
      request = scenario && { scenario };
    }
  };
  await Promise.all(workers.map(work));
}
