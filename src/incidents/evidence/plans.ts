/** What the scheduler decided, run by run. Where the logs have its own words, they outweigh what Quorate's scheduler derives. */

import { inBoth } from '../../text/translated';
import type { Fact, LogFacts } from '../logs/facts';
import type { Step } from '../step';
import type { Decision, FenceNeed } from '../story/events';
import { storyMessages } from '../story/messages';
import { between, byTime, type Source } from './source';

export interface Plan {
  readonly time: number;
  readonly dc: string | null;
  /** Null if its input is not among the files. */
  readonly step: number | null;
  /** It was never decided: it is what the scheduler would do with a saved CIB. */
  readonly isHypothetical: boolean;
  readonly decisions: readonly Decision[];
  readonly fencing: readonly FenceNeed[];
  readonly sources: readonly Source[];
  /** The scheduler's own lines, where no input stands for them. */
  readonly lines?: readonly Fact<'action' | 'unclean'>[];
}

/** The evidence for what a plan does with these resources or nodes. */
export function sourcesFor(
  { lines = [], sources }: Plan,
  names: readonly string[],
  decision?: Decision,
): readonly Source[] {
  const own = lines.filter((line) =>
    names.includes(line.kind === 'action' ? line.instance.replace(/:\d+$/, '') : line.node),
  );
  // A clone has a line for each instance.
  const line =
    own.find(
      (each) =>
        each.kind === 'action' && each.verb === decision?.verb && nodesIn(each)[0] === (decision.from ?? decision.to),
    ) ?? own[0];
  return line ? [line.source] : sources;
}

/** The operation that completes a decision for one primitive. */
export interface Goal {
  readonly resource: string;
  readonly task: string;
  readonly node: string;
}

const TASKS: Readonly<Partial<Record<Decision['verb'], string>>> = {
  Stop: 'stop',
  Demote: 'demote',
  Promote: 'promote',
  'Re-promote': 'promote',
  Migrate: 'migrate_from',
  Reload: 'reload',
};

export function goalsOf({ verb, resources, from, to }: Decision): Goal[] {
  const node = (verb === 'Stop' || verb === 'Demote' ? from : to) ?? '';
  return resources.map((resource) => ({ resource, task: TASKS[verb] ?? 'start', node }));
}

export const goalKey = ({ resource, task, node }: Goal): string => `${resource} ${task.replace('-agent', '')} ${node}`;

/** How long after its execution date the scheduler may log an input. */
const LOGGING_MS = 120_000;
const ROLE = /^(->|Stopped|Started|Promoted|Unpromoted|Master|Slave)$/;

export const nodesIn = ({ details }: Fact<'action'>): string[] =>
  details.split(/\s+/).filter((word) => !ROLE.test(word));

function loggedReason(remark: string): Decision['reason'] {
  const other = /^(?:required|unrunnable|colocation with) (\S+?)(?::\d+)?(?: \w+)?$/.exec(remark)?.[1];
  if (remark === 'resource definition change') return inBoth((language) => storyMessages[language].reason.redefined);
  if (remark === 'no quorum') return inBoth((language) => storyMessages[language].reason.noQuorum);
  return other && other !== 'stonith' ? inBoth((language) => storyMessages[language].reason.dependsOn(other)) : null;
}

function loggedDecision(action: Fact<'action'>): Decision {
  const verb = action.verb as Decision['verb'];
  const nodes = nodesIn(action);
  return {
    verb,
    resources: [action.instance.replace(/:\d+$/, '')],
    from: verb === 'Start' ? null : (nodes[0] ?? null),
    to: verb === 'Stop' ? null : (nodes.at(-1) ?? null),
    isBlocked: action.isBlocked,
    reason: loggedReason(action.remark),
  };
}

function joined(decisions: readonly Decision[]): Decision[] {
  const fates = Map.groupBy(decisions, ({ verb, from, to, isBlocked, reason }) =>
    [verb, from, to, isBlocked, reason?.en].join(),
  );
  return [...fates.values()].map((same) => ({
    ...(same[0] as Decision),
    resources: [...new Set(same.flatMap(({ resources }) => resources))],
  }));
}

const CAUSES: readonly (readonly [RegExp, FenceNeed['cause']])[] = [
  [/no longer part of the cluster/, 'left-cluster'],
  [/has not been seen/, 'never-seen'],
  [/process is no longer available/, 'controller-lost'],
  [/does not have quorum/, 'no-quorum'],
  [/^(\S+?)(?::\d+)? failed there/, 'resource-failed'],
  [/^(\S+?)(?::\d+)? is thought to be active there/, 'active-there'],
];

function loggedNeeds(lines: readonly Fact<'unclean'>[], isQuorate: boolean): FenceNeed[] {
  return [...Map.groupBy(lines, ({ node }) => node)].map(([node, own]) => {
    const { reason } = own[0] as Fact<'unclean'>;
    const [pattern, cause = 'logged'] = CAUSES.find(([each]) => each.test(reason)) ?? [];
    const about = pattern ? (pattern.exec(reason)?.[1] ?? null) : reason;
    const obstacle = own.some(({ canFence }) => canFence) ? null : isQuorate ? 'no-fencing' : 'no-quorum';
    return { node, action: 'reboot', cause, about, failure: null, obstacle };
  });
}

export interface Plans {
  /** In the order of time. */
  readonly plans: Plan[];
  /** The names of the inputs with actions that the logs name and the files lack. */
  readonly missing: string[];
  /** Those of the inputs for which the logs show actions that Quorate's scheduler does not derive. */
  readonly differing: string[];
}

/** `derived` are the plans of the steps. */
export function plansOf(derived: readonly Plan[], steps: readonly Step[], facts: LogFacts): Plans {
  const found: Plans = { plans: [], missing: [], differing: [] };
  const byName = Map.groupBy(derived, ({ step }) => steps[step ?? -1]?.name);
  const named = new Map<string, Plan>();
  const unlogged = new Set(derived);
  const quorum = Map.groupBy(facts.of('quorum'), ({ witness }) => witness);
  const pending = new Map<string, Fact<'action' | 'unclean'>[]>();
  const conclude = (witness: string, last: Fact, input: string) => {
    const lines = between(pending.get(witness) ?? [], last.time - LOGGING_MS, last.time);
    pending.delete(witness);
    // Sequence numbers wrap and each node has its own, so the time has to fit too.
    const distance = (each: Plan) => Math.abs(last.time - each.time) + (each.dc === witness ? 0 : LOGGING_MS - 1_000);
    const [near] = (byName.get(input) ?? [])
      .filter((each) => distance(each) < LOGGING_MS)
      .sort((a, b) => distance(a) - distance(b));
    // An input that has not changed is logged again under its old name.
    const own = near ?? named.get(`${witness} ${input}`);
    if (own) named.set(`${witness} ${input}`, own);
    if (own) unlogged.delete(own);
    const logged = lines.flatMap((line) => (line.kind === 'action' ? loggedDecision(line) : []));
    const real = new Set(logged.flatMap(goalsOf).map(goalKey));
    const confirmed = (own?.decisions ?? [])
      .map((each) => ({
        ...each,
        resources: goalsOf(each)
          .filter((goal) => real.has(goalKey(goal)))
          .map(({ resource }) => resource),
      }))
      .filter(({ resources }) => resources.length > 0);
    const explained = new Set(confirmed.flatMap(goalsOf).map(goalKey));
    const others = logged.filter((each) => !goalsOf(each).some((goal) => explained.has(goalKey(goal))));
    if (others.length > 0 && input) found[own ? 'differing' : 'missing'].push(input);
    const isQuorate = quorum.get(witness)?.findLast(({ time }) => time <= last.time)?.isQuorate ?? true;
    const fencing = loggedNeeds(
      lines.filter((line) => line.kind === 'unclean'),
      isQuorate,
    ).map((need) => own?.fencing.find(({ node }) => node === need.node) ?? need);
    const sources = [...(own?.sources ?? []), last.source];
    found.plans.push({
      time: last.time,
      dc: witness,
      step: own?.step ?? null,
      isHypothetical: false,
      decisions: [...confirmed, ...joined(others)],
      fencing,
      sources,
      lines: own ? [] : lines,
    });
  };
  for (const fact of facts.of('action', 'unclean', 'transition')) {
    if (fact.kind === 'transition') conclude(fact.witness, fact, fact.input);
    else if (!pending.get(fact.witness)?.push(fact)) pending.set(fact.witness, [fact]);
  }
  // An excerpt may end before the line that concludes a run.
  for (const [witness, lines] of [...pending]) conclude(witness, lines.at(-1) as Fact, '');
  found.plans.push(...unlogged);
  found.plans.sort(byTime);
  return found;
}
