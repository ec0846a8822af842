import { answerOf } from '../analysis/causes/answer';
import { isInconclusive } from '../analysis/stress/conclusion';
import type { ScenarioResult } from '../analysis/stress/run';
import type { Scenario } from '../analysis/stress/scenarios';
import { type SummaryFinding, summarize } from '../analysis/stress/summary';
import { runOnWorkers, type StressWorker } from '../engine/stress/pool';
import { stressWorker } from '../engine/stress/worker';
import type { Language } from '../text/translated';
import type { World } from '../world/world';
import { pauseFor } from './abort';
import type { StressFinding, StressOptions, StressReport, StressScenario } from './api';
import { ClusterError } from './cluster-error';
import { reportText } from './stress-report';

interface ScenarioRun {
  readonly pairs?: boolean;
  readonly onResult?: (result: ScenarioResult) => void;
}

/** Gives the results in the order of the scenarios, for any number of workers. There are none if no cluster runs. */
export async function runScenarios(
  workers: readonly StressWorker[],
  world: World,
  { pairs, onResult }: ScenarioRun,
): Promise<ScenarioResult[]> {
  let scenarios: readonly Scenario[] = [];
  const finished = new Map<string, ScenarioResult>();
  const results: ScenarioResult[] = [];
  const nextResult = () => finished.get(scenarios[results.length]?.id ?? '');

  await runOnWorkers(
    workers,
    world,
    { pairs },
    {
      planned(planned) {
        scenarios = planned;
      },
      finished(result) {
        finished.set(result.id, result);
        for (let next = nextResult(); next; next = nextResult()) {
          results.push(next);
          onResult?.(next);
        }
      },
    },
  );

  return results;
}

/** Runs the stress test in the caller's thread. Throws ClusterError. */
export async function stress(
  world: World,
  { pairs, signal }: StressOptions,
  language: Language,
): Promise<StressReport> {
  const results = await runScenarios([stressWorker(pauseFor(signal))], world, { pairs });
  if (results.length === 0) throw new ClusterError('not-possible', 'no cluster is running on these machines');

  const summary = summarize(results);
  const withoutFindings = isInconclusive(results) ? 'unjudged' : 'passed';
  return {
    verdict: summary.findings.length > 0 ? 'failed' : withoutFindings,
    text: reportText(results, summary, language, true),
    findings: summary.findings.map((finding) => publicFinding(finding, language)),
    scenarios: results.map((result) => publicScenario(result, language)),
  };
}

function publicFinding(finding: SummaryFinding, language: Language): StressFinding {
  const { cause, scenarios } = finding;
  const commands = (cause?.proof && cause.commands) ?? [];

  return {
    text: answerOf(finding).headline[language],
    scenarios: scenarios.map(({ id }) => id),
    cure: commands.map(({ machine, text }) => ({ machine, command: text })),
  };
}

function publicScenario({ id, title, verdict, outages, fenced }: ScenarioResult, language: Language): StressScenario {
  return {
    id,
    title: title[language],
    verdict,
    outages: outages.map(({ service, worstMs, recovered }) => ({ service, seconds: worstMs / 1000, recovered })),
    fenced: [...fenced],
  };
}
