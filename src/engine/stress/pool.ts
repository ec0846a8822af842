import { afterRecheck, casesOf, withCauses } from '../../analysis/causes/cases';
import type { EarlierResult, Recheck, RecheckRequest } from '../../analysis/causes/recheck';
import type { Explanation } from '../../analysis/stress/finding';
import type { ScenarioResult } from '../../analysis/stress/run';
import type { Scenario, ScenarioOptions } from '../../analysis/stress/scenarios';
import type { SearchResult } from '../../search/finding';
import type { SearchAnswer, SearchRequest } from '../../search/protocol';
import { type SearchOptions, search } from '../../search/search';
import type { World } from '../../world/world';

/** A worker is first given the world, and answers with its scenarios. Each further request runs a scenario, explains one, or rechecks a cure. */
export type StressRequest =
  | { readonly world: World; readonly options: ScenarioOptions }
  | { readonly scenario: Scenario }
  | { readonly failed: ScenarioResult }
  | { readonly recheck: RecheckRequest }
  | { readonly search: SearchRequest };
export type StressAnswer =
  | { readonly scenarios: readonly Scenario[] }
  | { readonly result: ScenarioResult }
  | { readonly causes: readonly Explanation[][] }
  | { readonly rechecked: Recheck }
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
  const results = new Map<string, ScenarioResult>();
  const receive = (result: ScenarioResult) => {
    results.set(result.id, result);
    if (result.verdict !== 'failed') return listener.finished(result);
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

  await explainFailures(
    workers,
    planned.flatMap(({ id }) => results.get(id) ?? []),
    listener,
  );
}

async function explainFailures(
  workers: readonly StressWorker[],
  results: readonly ScenarioResult[],
  listener: StressListener,
): Promise<void> {
  const cases = casesOf(results);
  const waiting = [...cases];
  const explained = new Map<ScenarioResult, readonly Explanation[][]>();
  const explain = async (ask: StressWorker) => {
    for (let alike = waiting.shift(); alike; alike = waiting.shift()) {
      const answer = await ask({ failed: alike[0] });
      if ('error' in answer) throw new Error(answer.error);
      if ('causes' in answer) explained.set(alike[0], answer.causes);
    }
  };
  await Promise.all(workers.map(explain));

  const recheck = rechecker(workers, results);
  for (const alike of cases) {
    const causes: Explanation[][] = [];
    for (const ofFinding of explained.get(alike[0]) ?? []) causes.push(await recheck(ofFinding));
    for (const result of alike) listener.finished(withCauses(result, causes));
  }
}

/** Rechecks the cures of causes, each cure once. That costs nearly a whole test, so all workers share it. */
function rechecker(workers: readonly StressWorker[], results: readonly ScenarioResult[]) {
  const earlier = results.map(
    ({ id, faults, verdict, findings }): EarlierResult => ({ id, faults, verdict, findings }),
  );
  const known = new Map<string, readonly Recheck[]>();
  const onWorkers = (commands: RecheckRequest['commands']) =>
    workers.map(async (ask, index) => {
      const answer = await ask({ recheck: { commands, earlier, share: { index, count: workers.length } } });
      if ('error' in answer) throw new Error(answer.error);
      return 'rechecked' in answer ? [answer.rechecked] : [];
    });

  return async (causes: readonly Explanation[]): Promise<Explanation[]> => {
    // The causes of one finding were proved together.
    const commands = causes[0]?.proof?.commands;
    if (!commands) return [...causes];

    const key = JSON.stringify(commands);
    const shares = known.get(key) ?? (await Promise.all(onWorkers(commands))).flat();
    known.set(key, shares);
    return causes.map((cause) => afterRecheck(cause, shares));
  };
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
