import type { Finding, SinglePointOfFailure } from './finding';
import type { ScenarioResult } from './run';

/** Each finding and single point of failure once, however many scenarios show it. */
export interface Summary {
  readonly findings: readonly { readonly finding: Finding; readonly scenarios: readonly ScenarioResult[] }[];
  readonly singlePoints: readonly SinglePointOfFailure[];
}

export function summarize(results: readonly ScenarioResult[]): Summary {
  const findings = new Map<string, { finding: Finding; scenarios: ScenarioResult[] }>();
  for (const result of results) {
    for (const finding of result.findings) {
      const key = [finding, ...finding.causes].map(({ text }) => text.en).join('\n');
      findings.set(key, { finding, scenarios: [...(findings.get(key)?.scenarios ?? []), result] });
    }
  }
  const points = new Map(results.flatMap(({ singlePoints }) => singlePoints).map((point) => [point.text.en, point]));
  return { findings: [...findings.values()], singlePoints: [...points.values()] };
}
