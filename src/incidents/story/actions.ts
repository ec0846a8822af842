/** Sets the operations that ran against the decisions. Only a result makes a decision something that happened. */

import { type Goal, goalKey, goalsOf, type Plan, sourcesFor } from '../evidence/plans';
import type { Run } from '../evidence/run';
import { between, byTime, NEVER } from '../evidence/source';
import type { ActionEvent, Decision } from './events';

/** How long after the last run of the scheduler that wanted it an operation may end. */
const ACTION_MS = 4 * 3_600_000;
/** A stop and a start that no decision explains are told as one move if they are this near. */
const MOVE_MS = 120_000;

interface Intent extends Goal {
  readonly decision: Decision;
  readonly plan: Plan;
  lastWanted: number;
  /** The run of the scheduler that no longer wanted it. */
  dropped: Plan | null;
  result: Run | null;
  readonly others: Run[];
}

/**
 * `wasActive` tells whether the input before a step already had a resource on a node, and `hasAllLogs` whether every node has a log.
 * Sets `plannedAt` of the runs.
 */
export function actionEvents(
  plans: readonly Plan[],
  runs: readonly Run[],
  wasActive: (run: Run) => boolean | null,
  hasAllLogs: boolean,
): ActionEvent[] {
  const byGoal = Map.groupBy(runs, goalKey);
  const intents = intentsOf(plans, (intent, next) => settle(intent, byGoal, next));
  const used = new Set(intents.flatMap(({ result, others }) => (result ? [result, ...others] : [])));
  const unplanned = runs.filter((run) => !run.isFailure && !used.has(run) && isNews(run, wasActive(run)));
  return [...plannedEvents(intents), ...unplannedEvents(unplanned, hasAllLogs)];
}

/** A decision that only repeats an open one is no new intent. `settle` looks for an intent's result up to a plan. */
function intentsOf(plans: readonly Plan[], settle: (intent: Intent, next: Plan | null) => boolean): Intent[] {
  const intents: Intent[] = [];
  const open = new Map<string, Intent>();
  for (const plan of plans) {
    const wanted = new Map<string, Goal & { decision: Decision }>(
      plan.decisions.flatMap((decision) =>
        goalsOf(decision)
          // What stops on a node that is fenced never runs a stop.
          .filter(
            ({ task, node }) =>
              decision.isBlocked || task === 'start' || !plan.fencing.some((need) => need.node === node),
          )
          .map((goal) => [`${goalKey(goal)} ${decision.isBlocked} ${plan.dc}`, { ...goal, decision }] as const),
      ),
    );
    for (const [key, intent] of open) {
      const isSettled = settle(intent, plan);
      if (isSettled || (!wanted.has(key) && plan.dc === intent.plan.dc)) open.delete(key);
      if (!isSettled && !wanted.has(key)) intent.dropped ??= plan;
    }
    for (const [key, goal] of wanted) {
      // A new DC sees only the start that is left of its predecessor's move.
      const isRestOf = (each: Intent) =>
        goal.decision.verb === 'Start' &&
        !goal.decision.isBlocked &&
        each.decision.verb === 'Move' &&
        !each.decision.isBlocked &&
        each.plan.dc !== plan.dc &&
        goalKey(each) === goalKey(goal);
      const move = open.has(key) ? undefined : [...open.values()].find(isRestOf);
      if (move) {
        move.lastWanted = plan.time;
        wanted.delete(key);
        continue;
      }
      const intent = open.get(key) ?? { ...goal, plan, lastWanted: 0, dropped: null, result: null, others: [] };
      Object.assign(intent, { lastWanted: plan.time, dropped: null });
      if (!open.has(key)) intents.push(intent);
      open.set(key, intent);
    }
    // A DC that is gone decides nothing more, and its successor's decision stands for its own.
    for (const [key, intent] of open)
      if (intent.plan.dc !== plan.dc && wanted.has(`${goalKey(intent)} ${intent.decision.isBlocked} ${plan.dc}`))
        open.delete(key);
  }
  for (const intent of open.values()) settle(intent, null);
  return intents;
}

/** Whether an operation has answered the intent before the next plan, well or badly. */
function settle(intent: Intent, byGoal: ReadonlyMap<string, Run[]>, next: Plan | null): boolean {
  const { plan, decision, resource } = intent;
  if (decision.isBlocked || plan.isHypothetical) return false;
  const until = Math.min(next?.time ?? NEVER, intent.lastWanted + ACTION_MS);
  const follows = (run: Run) =>
    run.plannedAt === null &&
    run.ended.latest >= plan.time &&
    (run.step === null || plan.step === null || run.step > plan.step) &&
    (run.isRecordedOnly && next?.step != null ? (run.step ?? 0) <= next.step : run.time <= until);
  const find = (goal: Goal) =>
    between(byGoal.get(goalKey(goal)) ?? [], plan.time - 60_000, until + 1_000).find(follows);
  // The history records a reload as a start.
  const run = find(intent) ?? (intent.task === 'reload' ? find({ ...intent, task: 'start' }) : undefined);
  if (!run) return false;
  run.plannedAt = plan.time;
  if (intent.task === 'reload') run.task = 'reload';
  if (run.isFailure) intent.dropped = next ?? plan;
  if (run.isFailure) return true;
  intent.result = run;
  const parts =
    intent.task === 'stop' || decision.verb === 'Re-promote'
      ? ['demote']
      : intent.task === 'promote'
        ? []
        : ['demote', 'stop', 'migrate_to'];
  for (const task of decision.from === null ? [] : parts) {
    const part = find({ resource, task, node: decision.from ?? '' });
    if (part) part.plannedAt = plan.time;
    if (part) intent.others.push(part);
  }
  return true;
}

/** An end that is known within this time is told as exact. */
const EXACT_MS = 2_000;

const isEndImplied = ({ ended, isRecordedOnly }: Run) => !isRecordedOnly && ended.latest - ended.earliest > EXACT_MS;

function plannedEvents(intents: readonly Intent[]): ActionEvent[] {
  const outcomeOf = ({ result, dropped, decision }: Intent): ActionEvent['outcome'] =>
    result ? 'done' : dropped && !decision.isBlocked ? 'abandoned' : 'planned';
  return [...Map.groupBy(intents, ({ plan }) => plan)].flatMap(([plan, ofPlan]) =>
    [...Map.groupBy(ofPlan, ({ decision }) => decision)].flatMap(([decision, own]) =>
      [...Map.groupBy(own, outcomeOf)].map(([outcome, alike]): ActionEvent => {
        const resources = alike.map(({ resource }) => resource);
        const results = alike.flatMap(({ result }) => result ?? []);
        const last = results.toSorted(byTime).at(-1);
        return {
          kind: 'action',
          time: plan.time,
          ...decision,
          resources,
          outcome,
          doneAt: last?.time ?? null,
          ...(last && isEndImplied(last) && { isEndImplied: true }),
          isHypothetical: plan.isHypothetical,
          sources: [...results.flatMap(({ sources }) => sources.slice(0, 1)), ...sourcesFor(plan, resources, decision)],
        };
      }),
    ),
  );
}

const VERBS = new Map<string, Decision['verb']>([
  ['start', 'Start'],
  ['stop', 'Stop'],
  ['promote', 'Promote'],
  ['demote', 'Demote'],
  ['migrate_from', 'Start'],
  ['reload', 'Reload'],
  ['reload-agent', 'Reload'],
]);

/** The first input's history is the past, and a start where the resource already ran may have been a reload. */
const isNews = ({ task, isRecordedOnly, plannedAt }: Run, wasActive: boolean | null) =>
  VERBS.has(task) &&
  (!isRecordedOnly || plannedAt !== null || (wasActive !== null && !(wasActive && task === 'start')));

function unplannedEvents(runs: readonly Run[], hasAllLogs: boolean): ActionEvent[] {
  const events = new Set<ActionEvent>();
  const stops = new Map<string, ActionEvent>();
  for (const run of runs) {
    const { resource, node, task, time, step, sources } = run;
    const verb = VERBS.get(task) as Decision['verb'];
    const isEnd = verb === 'Stop' || verb === 'Demote';
    const event: ActionEvent = {
      ...{ kind: 'action', time, verb, resources: [resource], from: isEnd ? node : null, to: isEnd ? null : node },
      ...{ isBlocked: false, reason: null, outcome: 'done', doneAt: time, isHypothetical: false, sources },
      ...(isEndImplied(run) && { time: run.ended.earliest, isEndImplied: true }),
    };
    const stop = stops.get(resource);
    stops.delete(resource);
    if (verb === 'Stop') stops.set(resource, event);
    // Between a stop and a start on one node, it may have run on another that has no log.
    const isSeen = hasAllLogs || step !== null || stop?.from !== node;
    if (verb === 'Start' && stop && isSeen && time - stop.time <= MOVE_MS) {
      events.delete(stop);
      const moved = { verb: stop.from === node ? 'Restart' : 'Move', from: stop.from, time: stop.time } as const;
      events.add({ ...event, ...moved, sources: [...stop.sources, ...sources] });
    } else events.add(event);
  }
  return [...events];
}
