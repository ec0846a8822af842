/** Sorts what all scenarios and the review have found by cause, so that one cause gives one finding. */

import { deepEqual } from 'fast-equals';
import { keyOf } from '../diagnosis/cause';
import { distinctBy } from '../review/rule';
import { type Explanation, type Finding, isWeakness, type SinglePointOfFailure, symptomKey } from './finding';
import type { ScenarioResult } from './run';

export interface Summary {
  readonly findings: readonly SummaryFinding[];
  readonly singlePoints: readonly SinglePointOfFailure[];
}

export interface SummaryFinding {
  readonly key: string;
  /** Absent if the cause is unknown. */
  readonly cause?: Explanation;
  /** The machines that have the same cause, besides the one that it names. */
  readonly alsoOn: readonly string[];
  /** The broken rule or unprotected dependency that is the cause, or else the first symptom. */
  readonly finding: Finding;
  readonly effects: readonly Finding[];
  readonly scenarios: readonly ScenarioResult[];
}

/** A replay is the stronger proof, and of two cures for one cause the longer includes the cleanup. */
const byStrength = (a: Explanation, b: Explanation) =>
  Number(b.proof?.isReplay) - Number(a.proof?.isReplay) || Number(b.commands?.length) - Number(a.commands?.length);

export function summarize(results: readonly ScenarioResult[]): Summary {
  const found = results.flatMap(({ findings }) => findings.flatMap(({ causes }) => causes));
  const proved = found.filter(({ proof }) => proof).sort(byStrength);
  /** What goes away with the cure of another cause is an effect of that one, and causes with the same cure are one. */
  function rootOf(key: string): Explanation | undefined {
    const root =
      proved.find((each) => keyOf(each) === key && each.proof?.isReplay) ??
      proved.find(({ proof }) => proof?.removes.includes(key));
    return root && proved.find(({ commands }) => deepEqual(commands, root.commands));
  }

  function causesOf(finding: Finding): readonly (Explanation | undefined)[] {
    const root = isWeakness(finding) && rootOf(symptomKey(finding));
    const causes = finding.causes.filter(({ proof, sideEffect }, at) => proof || sideEffect || at === 0);
    if (root) return [root];
    if (causes.length > 0) return causes.map((cause) => rootOf(keyOf(cause)) ?? cause);
    return [finding.kind === 'rule' ? { ...finding, kind: finding.rule } : undefined];
  }

  const members = results.flatMap((scenario) => {
    // The unexplained symptoms of one scenario are one finding.
    const unknown = scenario.findings.find(({ causes }) => causes.length === 0);
    return scenario.findings.flatMap((finding) =>
      causesOf(finding).map((cause) => {
        const key = cause ? keyOf(cause) : symptomKey(isWeakness(finding) ? finding : (unknown ?? finding));
        const text = finding.causes.find((each) => keyOf(each) === key)?.effect;
        return { key, cause, finding: text ? { ...finding, text } : finding, scenario };
      }),
    );
  });
  const findings = [...Map.groupBy(members, ({ key }) => key)].map(([key, group]) => {
    const all = distinctBy(
      group.map(({ finding }) => finding),
      symptomKey,
    );
    const own = all.find((each) => symptomKey(each) === key);
    const scenarios = [...new Set(group.map(({ scenario }) => scenario))];
    const [{ cause, finding }] = group;
    const alike = cause?.machine && !cause.machines ? found.filter((each) => keyOf(each) === key) : [];
    const alsoOn = [...new Set(alike.flatMap(({ machine }) => machine ?? []))].filter((it) => it !== cause?.machine);
    return { key, cause, alsoOn, finding: own ?? finding, effects: all.filter((each) => each !== own), scenarios };
  });
  const points = results.flatMap(({ singlePoints }) => singlePoints);
  return { findings, singlePoints: distinctBy(points, ({ text: _, ...point }) => JSON.stringify(point)) };
}
