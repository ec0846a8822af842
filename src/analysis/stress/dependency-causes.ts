/** Which unprotected dependencies explain a symptom. */
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import { startsBefore } from '../facts/ordering';
import { findResources } from '../facts/primitives';
import { resourceOf } from '../judge/kills';
import { roleOn } from '../judge/roles';
import type { ReviewFinding } from '../review';
import { type UnprotectedDependency, unprotectedDependencies } from './dependencies';
import type { Explanation, StressSymptom } from './finding';
import { symptomText } from './messages';
import type { Run } from './symptoms';

/** The rule that has read the same gap from the parameters. */
function ruleFor({ user, provider, lacks }: UnprotectedDependency, findings: readonly ReviewFinding[]) {
  const rules = lacks.map((gap) => (gap === 'order' ? 'storage-not-ordered' : 'storage-not-colocated'));
  return findings.find(
    ({ rule, resources = [] }) =>
      rules.some((each) => each === rule) && resources.includes(user) && resources.includes(provider),
  );
}

/** Whether the scenario has run into the gap. `resources` are those that the symptom is about. */
function isInvolved(
  dependency: UnprotectedDependency,
  symptom: StressSymptom,
  resources: readonly string[],
  run: Run,
): boolean {
  const { user, provider, lacks } = dependency;
  if (symptom.kind === 'cannot-stop') return symptom.resource === provider;
  const { entries, baseline } = run.observer;
  if (symptom.kind === 'wrong-answer' || symptom.kind === 'unreachable') {
    const nodes = baseline.topology.nodes.map(({ machine }) => entryOf(run.world.machines, machine) as Machine);
    const isApart = nodes.some((node) => roleOn(node, user) && !roleOn(node, provider));
    return resources.includes(user) && lacks.includes('colocation') && isApart;
  }
  const cib = findResources(baseline.world, user)?.cluster.cib;
  return (
    ['cannot-start', 'not-recovered', 'not-taken-over'].includes(symptom.kind) &&
    resources.some((id) => id === user || (cib && startsBefore(cib, user, id))) &&
    entries.some(
      (entry) => entry.kind === 'resource.failed' && entry.facts.operation === 'start' && resourceOf(entry) === user,
    )
  );
}

export function dependencyCauses(
  symptom: StressSymptom,
  resources: readonly string[],
  run: Run,
  findings: readonly ReviewFinding[],
): Explanation[] {
  // A dependency is its own cause, unless a rule has found it too.
  if (symptom.kind === 'unprotected-dependency') {
    const same = ruleFor(symptom, findings);
    return same ? [{ kind: same.rule, text: same.text, key: same.key }] : [];
  }
  return unprotectedDependencies(run.observer.baseline)
    .filter((dependency) => isInvolved(dependency, symptom, resources, run))
    .map((dependency) => {
      const text = symptomText({ kind: 'unprotected-dependency', ...dependency });
      return { kind: 'unprotected-dependency', text, key: text.en };
    });
}
