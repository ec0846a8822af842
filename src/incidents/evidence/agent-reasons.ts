/** Finds the agent's own words for a failure whose result gives no reason. */

import type { LogFacts } from '../logs/facts';
import type { Run } from './run';
import { placeKey } from './sightings';
import { between } from './source';

/** Where an operation's beginning is unknown, only what the agent logged just before its end is taken for its own. */
const LAST_WORDS_MS = 3_000;

/** `runs` are in the order of time. */
export function addAgentReasons(runs: readonly Run[], facts: LogFacts): void {
  const outputs = Map.groupBy(facts.of('agent-output'), ({ resource, witness }) =>
    placeKey({ resource, node: witness }),
  );
  const recorded = Map.groupBy(
    facts.of('recorded-failure').filter(({ reason }) => reason),
    placeKey,
  );
  const before = new Map<string, Run>();
  for (const run of runs) {
    const key = placeKey(run);
    const previous = before.get(key);
    before.set(key, run);
    if (!run.isFailure) continue;
    const from = Math.max(run.began ?? run.time - (run.timeoutMs ?? 0) - LAST_WORDS_MS, previous?.time ?? 0);
    const own = between(outputs.get(key) ?? [], from - 999, run.ended.latest).filter(({ source, weight }) => {
      // Several operations may share a second. An agent logs after the previous result and before its own.
      const distance = (result: Run | undefined) => {
        const [line] = result?.sources ?? [];
        return typeof line === 'object' && line.file === source.file && line.node === source.node
          ? source.line - line.line
          : 0;
      };
      return (
        source.time + source.blur >= from &&
        !previous?.sources.includes(source) &&
        distance(previous) >= 0 &&
        (weight !== 1 || distance(run) <= 0)
      );
    });
    // The first error is usually the specific one, and those after it only say that the operation failed.
    const [best] = own.toSorted((a, b) => b.weight - a.weight);
    const repeated = between(recorded.get(key) ?? [], run.time, run.time + LAST_WORDS_MS).find(
      ({ task }) => task === run.task,
    );
    if (run.reason === '' || run.result.startsWith('Timed Out'))
      run.reason = best?.text ?? (run.reason || (repeated?.reason ?? ''));
    if (best && run.reason === best.text) run.sources.push(best.source);
  }
}
