/** Scenarios that fail alike share one experiment. The page loads this without the simulator. */

import { keyOf } from '../diagnosis/cause';
import { type Explanation, symptomKey } from '../stress/finding';
import type { ScenarioResult } from '../stress/run';
import type { Recheck } from './recheck';

/** The failed results, grouped by their symptoms and suspects. Without a suspect, the faults must be of one kind too. */
export function casesOf(results: readonly ScenarioResult[]): [ScenarioResult, ...ScenarioResult[]][] {
  const signature = ({ findings, faults }: ScenarioResult) => {
    const suspects = findings.flatMap(({ causes }) => causes.map(keyOf));
    const kinds = faults.map((fault) => (fault.kind === 'kill' ? fault.resource : suspects.length > 0 || fault.kind));
    return JSON.stringify([findings.map(symptomKey), suspects, kinds]);
  };
  const failed = results.filter(({ findings }) => findings.length > 0);
  return [...Map.groupBy(failed, signature)].map(([, group]) => group);
}

export const withCauses = (result: ScenarioResult, causes: readonly Explanation[][]): ScenarioResult => ({
  ...result,
  findings: result.findings.map((finding, at) => ({ ...finding, causes: causes[at] ?? [] })),
});

/** Completes a cause's proof with the workers' rechecks, or withdraws its cure if one of them saw it do harm. */
export function afterRecheck(cause: Explanation, shares: readonly Recheck[]): Explanation {
  const [failure] = shares.flatMap((share) => share.failure ?? []).sort((a, b) => a.position - b.position);
  if (failure) {
    const { sideEffect } = failure;
    return { ...cause, proof: undefined, fix: undefined, commands: undefined, cure: undefined, sideEffect };
  }

  const rechecked = shares.reduce((sum, { passed }) => sum + passed, 0);
  return { ...cause, proof: cause.proof && { ...cause.proof, rechecked } };
}
