import { casesOf, withCauses } from '../../analysis/causes/cases';
import type { Explanation } from '../../analysis/stress/finding';
import type { ScenarioResult } from '../../analysis/stress/run';
import type { Scenario, ScenarioOptions } from '../../analysis/stress/scenarios';
import type { SearchResult } from '../../search/finding';
import type { SearchAnswer, SearchRequest } from '../../search/protocol';
import { type SearchOptions, search } from '../../search/search';
import type { World } from '../../world/world';

/** A worker is first given the world, and answers with its scenarios. Each further request runs a scenario, or explains one. */
export type StressRequest =
  | { readonly world: World; readonly options: ScenarioOptions }
  | { readonly scenario: Scenario }
  | { readonly failed: ScenarioResult }
  | { readonly search: SearchRequest };
export type StressAnswer =
  | { readonly scenarios: readonly Scenario[] }
  | { readonly result: ScenarioResult }
  | { readonly causes: readonly Explanation[][] }
  | { readonly searched: SearchAnswer }
  | { readonly error: string };

export type StressWorker = (request: StressRequest) => Promise<StressAnswer>;

/** Each worker holds and compiles a whole simulator. More would have too few scenarios each to make up for that. */
export const WORKERS_MAX = 16;

export interface StressListener {
  planned(scenarios: readonly Scenario[]): void;
  /** A scenario has failed. It is finished once its causes have been looked for, after all others have run. */
  failed?(result: ScenarioResult): void;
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
  let planned: readonly Scenario[] = [];
  const failed = new Map<string, ScenarioResult>();
  const receive = (result: ScenarioResult) => {
    if (result.verdict !== 'failed') return listener.finished(result);
    failed.set(result.id, result);
    listener.failed?.(withCauses(result, []));
  };
  let waiting: Scenario[] | undefined;
  const work = async (ask: StressWorker) => {
    let request: StressRequest | undefined = { world, options };
    while (request) {
      const answer: StressAnswer = await ask(request);
      if ('error' in answer) throw new Error(answer.error);
      if ('result' in answer) receive(answer.result);
      else if ('scenarios' in answer && !waiting) {
        planned = answer.scenarios;
        waiting = [...answer.scenarios];
        listener.planned(answer.scenarios);
      }
      const scenario = waiting?.shift();
      request = scenario && { scenario };
    }
  };
  await Promise.all(workers.map(work));

  const cases = casesOf(planned.flatMap(({ id }) => failed.get(id) ?? []));
  const explain = async (ask: StressWorker) => {
    for (let alike = cases.shift(); alike; alike = cases.shift()) {
      const answer = await ask({ failed: alike[0] });
      if ('error' in answer) throw new Error(answer.error);
      if ('causes' in answer) for (const result of alike) listener.finished(withCauses(result, answer.causes));
    }
  };
  await Promise.all(workers.map(explain));
}

export function searchOnWorkers(
  workers: readonly StressWorker[],
  world: World,
  options: SearchOptions,
): Promise<SearchResult> {
  const searchers = workers.map((ask) => async (request: SearchRequest) => {
    const answer = await ask({ search: request });
    if ('error' in answer) throw new Error(answer.error);
    return 'searched' in answer ? answer.searched : {};
  });
  return search(searchers, world, options);
}
