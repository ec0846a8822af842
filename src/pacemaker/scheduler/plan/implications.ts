/** Translates each kind of ordering implication into solver rules. */

import type { Node } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';
import type { Task } from '../model/task';
import { currentRole, primitivesOf } from '../model/tree';
import { withParts } from '../placement/starting-scores';
import type { Action, Cause, Implication, Ordering } from './action';
import { relevantActions } from './concerned';
import type { Threshold } from './constraints';
import type { Draft } from './draft';
import { isInterleaved } from './interleave';
import { migrationRules } from './migration';
import { EffectiveStates, isReplicated, partsIn } from './milestones';
import { isPartOf, isPhase, outermost } from './phases';
import { type Fact, type Rule, Solver } from './solver';

/** An ordering prepared for rule generation. `next` may belong to a member of the resource that the ordering names. */
interface Link extends Pick<Ordering, 'first' | 'next' | 'source'> {
  readonly firstRequired: Fact<Cause>;
  readonly firstBlocked: Fact<Cause>;
  /** Holds if `next` belongs to a blocked instance, which does not become required together with its clone. */
  readonly exempt: Fact<Cause> | undefined;
}

type RuleBuilder = (link: Link, draft: Draft) => Rule<Cause>[];

const because = (kind: 'required' | 'blocked' | 'no-migration', other: Action, { source }: Link): Cause => ({
  kind,
  other,
  source,
});

/**
 * Whether the first action is the stop that completes a dangling migration, which must not restart the resource on the
 * target.
 */
const isClosingStop = ({ first: { resource, task, node }, next }: Link): boolean =>
  task === 'stop' &&
  resource === next.resource &&
  resource?.kind === 'primitive' &&
  resource.status.danglingOn.includes(node as Node);

/**
 * Whether this is an implicit ordering between members of one group. There, a member's blocked stop blocks the previous
 * member's stop only if the previous member is required to stop.
 */
const isWithinGroup = ({ first, next, source }: Link): boolean =>
  source === null && first.resource?.parent?.kind === 'group' && first.resource.parent === next.resource?.parent;

const RULE_BUILDERS: Readonly<Record<Implication, RuleBuilder>> = {
  triggers: (link, draft) => {
    const { first, next, firstRequired, exempt } = link;
    if (isClosingStop(link)) return stuckStop(link);
    // A migrating resource never stops, so its dependents restart only if the migration is ruled out.
    const migration = first.resource && first.resource !== next.resource ? draft.migrations.get(first.resource) : null;
    const when = migration?.start === first ? [firstRequired, migration.ruledOut] : [firstRequired];
    return [
      { when, unless: exempt, conclude: next.required, cause: because('required', first, link) },
      ...stuckStop(link),
    ];
  },
  demands: (link) => [
    { when: [link.next.required], conclude: link.first.required, cause: because('required', link.next, link) },
  ],
  yields: (link, draft) => [...stopInsteadOfMigration(link, draft), ...(isWithinGroup(link) ? [] : stuckStop(link))],
  gates: (link) => [
    { when: [link.firstBlocked], conclude: link.next.blocked, cause: because('blocked', link.first, link) },
  ],
  defers: (link, draft) => {
    const { next, first } = link;
    const when = isDone(draft, next) ? [first.blocked, next.required] : [first.blocked];
    return [next.required, next.blocked].map((conclude) => ({
      when,
      conclude,
      cause: because('blocked', first, link),
    }));
  },
  restarts: (link, draft) => {
    const { first, next } = link;
    const rules: Rule<Cause>[] = [
      { when: [next.required], conclude: first.required, cause: because('required', next, link) },
      { when: [next.required, first.blocked], conclude: next.blocked, cause: because('blocked', first, link) },
      ...stopInsteadOfMigration(link, draft),
    ];
    if (first.resource === next.resource)
      rules.push({
        when: [next.blocked],
        unless: first.blocked,
        conclude: first.required,
        cause: because('blocked', next, link),
      });
    return rules;
  },
  insists: () => [],
  opens: (link, draft) =>
    withMembers(draft, link.next)
      // Optional pseudo-actions, and instances that are required only because they are blocked, do not make the
      // parent's pseudo-action appear.
      .filter(({ action }) => !action.pseudo || action.required.holds || isOrderedBundle(link.first))
      .map(({ action, exempt }) => ({
        when: [action.required],
        unless: exempt,
        conclude: link.first.shown,
        cause: because('required', link.next, link),
      })),
  closes: (link) => [
    {
      when: [link.firstRequired],
      unless: link.firstBlocked,
      conclude: link.next.shown,
      cause: because('required', link.first, link),
    },
  ],
};

/**
 * Whether this is a bundle's start with a configured ordering. It appears with its clone's start even if no instance
 * can start.
 */
const isOrderedBundle = ({ resource, task, inputs }: Action): boolean =>
  resource?.kind === 'bundle' && task === 'start' && inputs.some(({ source }) => source !== null);

/** The implications that pass from a collective's pseudo-action to its members' actions. */
const INHERITED: ReadonlySet<Implication> = new Set(['triggers', 'gates', 'defers']);

/** Whether the resource is already as this action would leave it. */
function isDone(draft: Draft, { resource, task, node }: Action): boolean {
  if (!resource) return false;
  if (task === 'stop') return currentRole(resource) <= Role.Stopped;
  if (task === 'start' && resource.kind === 'group')
    return resource.children.every((member) => draft.all(member, task).some((start) => isDone(draft, start)));
  if (task !== 'start' || resource.kind !== 'primitive') return false;
  const { activeOn } = resource.status;
  return activeOn.length === 1 && activeOn[0] === node;
}

/** Blocks the actions ordered after the stop of a blocked resource, since that resource may still be active. */
function stuckStop(link: Link): Rule<Cause>[] {
  const { first, next } = link;
  if (first.task !== 'stop' || !first.resource?.blocked) return [];
  return [{ when: [first.blocked], conclude: next.blocked, cause: because('blocked', first, link) }];
}

/** A resource cannot migrate if it has to be down while something else stops. */
function stopInsteadOfMigration(link: Link, draft: Draft): Rule<Cause>[] {
  const { first, next } = link;
  const migration = first.resource && draft.migrations.get(first.resource);
  if (migration?.stop !== first || next.resource === first.resource) return [];
  // If the clone does not both stop and start instances, it stays available on the target, so the migration is allowed.
  if (next.resource?.kind === 'clone' && next.task === 'stop') {
    const has = (task: Task) =>
      primitivesOf(next.resource as never).some((each) =>
        draft.all(each, task).some((action) => action.required.holds),
      );
    if (!has('start') || !has('stop')) return [];
  }
  const other = next.resource && draft.migrations.get(next.resource);
  const when = other ? [next.required, other.ruledOut] : [next.required];
  return [{ when, conclude: migration.ruledOut, cause: because('no-migration', next, link) }];
}

/** Whether an earlier ordering of the same actions has the same implications, as with duplicate constraints. */
function isRepetition(ordering: Ordering): boolean {
  const { first, next, implies, source } = ordering;
  if (source === null) return false;

  for (const each of next.inputs) {
    if (each === ordering) break;
    if (each.first === first && each.implies.join() === implies.join()) return true;
  }
  return false;
}

/** Whether a constraint orders a member's action after the beginning of the same phase of its own collective. */
const followsOwnCollective = ({ first, next, source }: Ordering): boolean =>
  source !== null && first.task === next.task && first.resource !== null && isPartOf(next.resource, first.resource);

/** The node of an action, used to select the relevant instances of a clone that it is ordered after. */
function observingNode(draft: Draft, { resource, task, node }: Action): Node | null {
  if (resource?.kind !== 'group' || task !== 'start') return node;
  const nodes = draft.placement.nodesOf(resource);
  return nodes.length === 1 ? (nodes[0] as Node) : null;
}

interface Reached extends Pick<Link, 'exempt'> {
  readonly action: Action;
}

/** Lists an action and, if it begins a collective's phase, its members' actions for that phase. */
function withMembers(draft: Draft, action: Action, exempt?: Fact<Cause>, all: Reached[] = []): Reached[] {
  const { resource, task } = action;
  all.push({ action, exempt });
  if (!resource || resource.kind === 'primitive' || !isPhase(task)) return all;
  for (const part of partsIn(resource, 'start')) {
    const member = draft.find(part, task);
    if (member) withMembers(draft, member, isReplicated(resource) ? member.blocked : exempt, all);
  }
  return all;
}

/** Blocks the start or promotion of a resource whose mandatory colocation primary is blocked. */
function colocationRules(draft: Draft): Rule<Cause>[] {
  return draft.cluster.constraints.colocations.flatMap(
    ({ source, score, primary, dependent, primaryRole, dependentRole }) => {
      if (score < INFINITY || outermost(primary) !== primary) return [];
      const task = primaryRole === Role.Promoted ? 'promote' : 'start';
      const parts = isReplicated(primary) ? partsIn(primary, 'start') : [primary];
      const firsts = parts.map((part) => draft.find(part, task)).filter((each) => each !== undefined);
      const other = firsts.at(-1);
      if (!other || firsts.length < parts.length || primitivesOf(primary).some(({ blocked }) => blocked)) return [];
      const when = firsts.map((each) => each.blocked);
      const cause = { kind: 'colocation', other, source } as const;
      const ownTask = dependentRole === Role.Promoted ? 'promote' : 'start';
      const rules: Rule<Cause>[] = [];
      for (const part of withParts(dependent))
        for (const { blocked } of draft.all(part, ownTask)) rules.push({ when, conclude: blocked, cause });
      return rules;
    },
  );
}

/**
 * Builds the solver rules for an action's inputs. A collective's pseudo-action passes requirements to one member at a
 * time, so that a group's later members name the earlier ones as their cause.
 */
function rulesOf(draft: Draft, states: EffectiveStates, action: Action) {
  const own: Rule<Cause>[] = [];
  const late: Rule<Cause>[] = [];
  let reached: Reached[] | undefined;
  const handedOn: { readonly member: Action; readonly rules: Rule<Cause>[] }[] = [];
  for (const ordering of action.inputs.toReversed()) {
    const { first, implies, source } = ordering;
    if (implies.length === 0 || isInterleaved(ordering)) continue;
    if (isRepetition(ordering)) continue;
    const isNeedSeen = implies.includes('triggers') || implies.includes('closes');
    const firstRequired = isNeedSeen ? states.need(first, observingNode(draft, action)) : first.required;
    const firstBlocked = states.obstacle(first);
    reached ??= withMembers(draft, action);
    for (const implication of implies)
      for (const { action: next, exempt } of INHERITED.has(implication) ? reached : reached.slice(0, 1)) {
        const rules = RULE_BUILDERS[implication]({ first, next, source, firstRequired, firstBlocked, exempt }, draft);
        if (followsOwnCollective(ordering)) late.push(...rules);
        else if (next === action) own.push(...rules);
        else handedOn.push({ member: next, rules });
      }
  }
  return { own, handedOn, late };
}

/** Works out which actions are required and which are blocked. */
export function solvePlan(draft: Draft, thresholds: readonly Threshold[]): void {
  const solver = new Solver<Cause>();
  const states = new EffectiveStates(draft, solver);
  const actions = relevantActions(draft);
  for (const action of actions) states.define(action);
  for (const { milestone, count } of thresholds) {
    const obstacles = milestone.inputs.map(({ first }) => states.obstacle(first));
    solver.addTally(obstacles, obstacles.length - count + 1, milestone.blocked, { kind: 'members' });
  }
  const following = colocationRules(draft);
  // Colocation with a fully blocked clone is applied last, so that it is named as the cause only if no ordering is.
  const isPlain = ({ when }: Rule<Cause>) => when.length === 1 || when.every((fact) => fact.holds);
  const lastResort = following.filter((rule) => !isPlain(rule));
  solver.addBatch([following.filter(isPlain)]);
  const compiled = new Map<Action, ReturnType<typeof rulesOf>>();
  for (const action of actions.toReversed())
    if (action.inputs.length > 0) compiled.set(action, rulesOf(draft, states, action));
  const lateRules: Rule<Cause>[] = [];
  for (const { own, handedOn, late } of compiled.values()) {
    for (const rule of late) lateRules.push(rule);
    if (own.length + handedOn.length === 0) continue;

    const batch = [own];
    for (const { member, rules } of handedOn) batch.push(asMember(member, rules, compiled.get(member)?.own ?? []));
    solver.addBatch(batch);
  }
  solver.addBatch([migrationRules(draft)]);
  solver.solve();
  // A member names its own collective as the cause only if it has not inherited the collective's cause.
  solver.addBatch([lastResort, lateRules]);
  solver.solve();
}

/**
 * Prepares the rules that a member inherits from its collective. The member's own orderings are tried first, because
 * they give a more specific cause.
 */
function asMember(member: Action, handed: readonly Rule<Cause>[], own: readonly Rule<Cause>[]): Rule<Cause>[] {
  const closer = own.filter(
    ({ conclude, cause }) =>
      conclude === handed[0]?.conclude && 'other' in cause && cause.other.resource?.top !== member.resource?.top,
  );
  return closer
    .concat(handed)
    .map(({ when, unless, conclude, cause }) => ({ when, unless, conclude, cause, resume: own }));
}
