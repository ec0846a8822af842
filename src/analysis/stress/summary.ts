/** Sorts what all scenarios and the review have found by cause, so that one cause gives one finding. */
import { type Explanation, type Finding, isDefinite, type SinglePointOfFailure } from './finding';
import type { ScenarioResult } from './run';

export interface Summary {
  readonly findings: readonly SummaryFinding[];
  readonly singlePoints: readonly SinglePointOfFailure[];
}

export interface SummaryFinding {
  /** The broken rule or unprotected dependency if there is one, or else the first symptom. Its causes add to its text. */
  readonly finding: Finding;
  /** What else follows from the same cause. */
  readonly effects: readonly Finding[];
  readonly scenarios: readonly ScenarioResult[];
}

/** Symptoms that bring others about in the same scenario, and those. */
const FOLLOWS: readonly (readonly [RegExp, RegExp])[] = [
  [
    /^(not-fenced|wrong-machine-fenced|fence-loop|cannot-stop|cannot-start|not-rejoined|active-twice)$/,
    /^(not-recovered|unreachable|wrong-answer|lost-writes|disturbed|healthy-node-fenced)$/,
  ],
  // A node that survives its isolation tries in vain to fence the others.
  [/^(not-fenced|active-twice|wrong-machine-fenced)$/, /^not-fenced$/],
];

/** Causes that lie in a machine, whichever resource meets them. */
const OF_MACHINE = ['device-login', 'link-down', 'no-address', 'port-closed', 'unresolved', 'cluster-stopped'];

const placeOf = (cause: Explanation) => ('look' in cause ? cause : { resource: undefined, machine: undefined });

/** What two reports of one cause have in common. A wrong parameter is one cause, on however many nodes it fails. */
function identityOf(cause: Explanation): string {
  const { resource, machine } = placeOf(cause);
  const place = OF_MACHINE.includes(cause.kind) ? machine : (resource ?? machine);
  return cause.key ?? `${cause.kind} ${place ?? cause.text.en}`;
}

const ownKeyOf = (finding: Finding): string | undefined =>
  finding.kind === 'rule' ? finding.key : finding.kind === 'unprotected-dependency' ? finding.text.en : undefined;

/** Finds the root cause of each finding, as a key. */
function rootFinder(all: readonly Finding[]): (finding: Finding, siblings: readonly Finding[]) => string {
  const definite = all.flatMap(({ causes }) => causes).filter(isDefinite);

  /** An agent that merely fails is explained by what another scenario has found out about it on that node. */
  const sharpened = (cause: Explanation) => {
    const { resource, machine } = placeOf(cause);
    const isSame = (other: Explanation) => placeOf(other).resource === resource && placeOf(other).machine === machine;
    return resource === undefined || isDefinite(cause) ? cause : (definite.find(isSame) ?? cause);
  };

  function byCauses(finding: Finding, visited: readonly Finding[] = []): string | undefined {
    const causes = finding.causes.map(sharpened).filter(({ key }) => key === undefined || key !== ownKeyOf(finding));
    const cause = causes.find(({ key }) => key !== undefined) ?? causes.find(isDefinite);
    if (!cause) return ownKeyOf(finding);
    // A fail count or an offline node has a cause in turn.
    const next = all.find((each) => cause.key !== undefined && ownKeyOf(each) === cause.key && !visited.includes(each));
    return (next && byCauses(next, [...visited, finding])) ?? identityOf(cause);
  }

  function rootOf(finding: Finding, siblings: readonly Finding[]): string {
    const own = byCauses(finding);
    if (own !== undefined) return own;
    const others = siblings.filter((each) => each !== finding);
    // A service that can't be with another is down for that one's reason.
    const isFollower = finding.causes.some(({ kind }) => kind === 'colocated');
    const primary = isFollower ? others.find((each) => each.kind === finding.kind && byCauses(each)) : undefined;
    const origin =
      primary ??
      others.find(
        (each) =>
          FOLLOWS.some(([first, then]) => first.test(each.kind) && then.test(finding.kind)) &&
          (each.kind !== finding.kind || byCauses(each) !== undefined),
      );
    if (origin) return rootOf(origin, others);
    const [cause] = finding.causes;
    if (cause) return identityOf(cause);
    // The counts differ with the length of the scenario.
    return finding.kind === 'lost-writes' ? `${finding.kind} ${finding.service}` : finding.text.en;
  }
  return rootOf;
}

const distinct = <T>(items: readonly T[], keyOf: (item: T) => string): T[] =>
  items.filter((item, at) => items.findIndex((other) => keyOf(other) === keyOf(item)) === at);

const byText = ({ text }: { readonly text: { readonly en: string } }) => text.en;

function merged(root: string, members: readonly { finding: Finding; scenario: ScenarioResult }[]): SummaryFinding {
  const findings = members.map(({ finding }) => finding);
  const named = findings.find((each) => ownKeyOf(each) === root);
  const hasRoot = ({ causes }: Finding) => causes.some((cause) => identityOf(cause) === root);
  const lead = named ?? findings.find(hasRoot) ?? (findings[0] as Finding);
  const alike = findings.flatMap(({ causes }) => causes).filter((cause) => identityOf(cause) === root);
  const causes = named ? lead.causes.filter(({ key }) => key !== root) : distinct([...lead.causes, ...alike], byText);
  const kindOrText = (each: Finding) => (each.kind === 'lost-writes' ? `${each.kind} ${each.service}` : each.text.en);
  return {
    finding: { ...lead, causes },
    effects: distinct([lead, ...findings], kindOrText).slice(1),
    scenarios: [...new Set(members.map(({ scenario }) => scenario))],
  };
}

export function summarize(results: readonly ScenarioResult[]): Summary {
  const rootOf = rootFinder(results.flatMap(({ findings }) => findings));
  const groups = new Map<string, { finding: Finding; scenario: ScenarioResult }[]>();
  for (const scenario of results)
    for (const finding of scenario.findings) {
      const root = rootOf(finding, scenario.findings);
      groups.set(root, [...(groups.get(root) ?? []), { finding, scenario }]);
    }
  return {
    findings: [...groups].map(([root, members]) => merged(root, members)),
    singlePoints: distinct(
      results.flatMap(({ singlePoints }) => singlePoints),
      byText,
    ),
  };
}
