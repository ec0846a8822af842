/** What each kind of implication means, as rules for the solver. */

import type { Node } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';
import { currentRole, primitivesOf } from '../model/tree';
import { withParts } from '../placement/starting-scores';
import type { Action, Cause, Implication, Ordering } from './action';
import { concernedActions } from './concerned';
import type { Threshold } from './constraints';
import type { Draft } from './draft';
import { isInterleaved } from './interleave';
import { migrationRules } from './migration';
import { Appearances, isReplicated, partsIn } from './milestones';
import { isPhase, outermost } from './phases';
import { type Fact, type Rule, Solver } from './solver';

/** An ordering as its rules see it. `next` may be a member of the resource that the ordering names. */
interface Link extends Pick<Ordering, 'first' | 'next' | 'source'> {
  readonly firstRequired: Fact<Cause>;
  readonly firstBlocked: Fact<Cause>;
  /** Holds if `next` is an instance that cannot run, and so is not drawn along with its clone. */
  readonly exempt: Fact<Cause> | undefined;
}

type Meaning = (link: Link, draft: Draft) => Rule<Cause>[];

const because = (kind: 'required' | 'blocked' | 'no-migration', other: Action, { source }: Link): Cause => ({
  kind,
  other,
  source,
});

/** The stop that closes a finished migration is no reason to start the resource again on the target. */
const isClosingStop = ({ first: { resource, task, node }, next }: Link): boolean =>
  task === 'stop' &&
  resource === next.resource &&
  resource?.kind === 'primitive' &&
  resource.status.danglingOn.includes(node as Node);

/** A member's stop also `restarts` the one before it, which blocks that only once it is required. */
const isWithinGroup = ({ first, next, source }: Link): boolean =>
  source === null && first.resource?.parent?.kind === 'group' && first.resource.parent === next.resource?.parent;

const MEANINGS: Readonly<Record<Implication, Meaning>> = {
  triggers: (link, draft) => {
    const { first, next, firstRequired, exempt } = link;
    if (isClosingStop(link)) return stuckStop(link);
    // A resource that migrates is never down, so what depends on it goes on.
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
  defers: (link) => {
    const { next, first } = link;
    const when = isDone(next) ? [first.blocked, next.required] : [first.blocked];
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
      // An instance that is required only for being blocked is no work to announce.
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

/** The start of a bundle that waits for a constraint is announced with that of its clone, even if no instance can start. */
const isOrderedBundle = ({ resource, task, inputs }: Action): boolean =>
  resource?.kind === 'bundle' && task === 'start' && inputs.some(({ source }) => source !== null);

/** These reach through a milestone to the members that it stands for. */
const INHERITED: ReadonlySet<Implication> = new Set(['triggers', 'gates', 'defers']);

/** Whether the resource is already as this action would leave it. */
function isDone({ resource, task, node }: Action): boolean {
  if (!resource) return false;
  if (task === 'stop') return currentRole(resource) <= Role.Stopped;
  if (task !== 'start' || resource.kind !== 'primitive') return false;
  const { activeOn } = resource.status;
  return activeOn.length === 1 && activeOn[0] === node;
}

/** A resource that is blocked after a failure may still be active, so nothing that depends on its stop can go on. */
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
  // A clone that only loses instances is there on the target all the time.
  if (next.resource?.kind === 'clone' && next.task === 'stop') {
    const has = (task: string) =>
      primitivesOf(next.resource as never).some((each) =>
        draft.all(each, task).some((action) => action.required.holds),
      );
    if (!has('start') || !has('stop')) return [];
  }
  const other = next.resource && draft.migrations.get(next.resource);
  const when = other ? [next.required, other.ruledOut] : [next.required];
  return [{ when, conclude: migration.ruledOut, cause: because('no-migration', next, link) }];
}

/** Two constraints may say the same. */
function isRepetition(ordering: Ordering): boolean {
  const { first, next, implies, source } = ordering;
  return (
    source !== null &&
    next.inputs.find((each) => each.first === first && each.implies.join() === implies.join()) !== ordering
  );
}

/** The node from which an action looks at a clone that it waits for. */
function viewpoint(draft: Draft, { resource, task, node }: Action): Node | null {
  if (resource?.kind !== 'group' || task !== 'start') return node;
  const nodes = draft.placement.nodesOf(resource);
  return nodes.length === 1 ? (nodes[0] as Node) : null;
}

interface Reached extends Pick<Link, 'exempt'> {
  readonly action: Action;
}

/** An action, and if it begins a phase of a collective resource, the actions of the members in that phase. */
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

/** What must be with a resource that cannot start cannot start either. */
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
 * The rules that an action's inputs give. A milestone hands a need on to one member at a time, so that a group's later
 * members have the earlier ones as their cause.
 */
function rulesOf(draft: Draft, appearances: Appearances, action: Action) {
  const own: Rule<Cause>[] = [];
  let reached: Reached[] | undefined;
  const handedOn: { readonly member: Action; readonly rules: Rule<Cause>[] }[] = [];
  for (const ordering of action.inputs.toReversed()) {
    const { first, implies, source } = ordering;
    if (implies.length === 0 || isInterleaved(ordering)) continue;
    if (isRepetition(ordering)) continue;
    const isNeedSeen = implies.includes('triggers') || implies.includes('closes');
    const firstRequired = isNeedSeen ? appearances.need(first, viewpoint(draft, action)) : first.required;
    const firstBlocked = appearances.obstacle(first);
    reached ??= withMembers(draft, action);
    for (const implication of implies)
      for (const { action: next, exempt } of INHERITED.has(implication) ? reached : reached.slice(0, 1)) {
        const rules = MEANINGS[implication]({ first, next, source, firstRequired, firstBlocked, exempt }, draft);
        if (next === action) own.push(...rules);
        else handedOn.push({ member: next, rules });
      }
  }
  return { own, handedOn };
}

/** Works out which actions are required and which are blocked. */
export function drawConclusions(draft: Draft, thresholds: readonly Threshold[]): void {
  const solver = new Solver<Cause>();
  const appearances = new Appearances(draft, solver);
  const actions = concernedActions(draft);
  for (const action of actions) appearances.define(action);
  for (const { milestone, count } of thresholds) {
    const obstacles = milestone.inputs.map(({ first }) => appearances.obstacle(first));
    solver.addTally(obstacles, obstacles.length - count + 1, milestone.blocked, { kind: 'members' });
  }
  const following = colocationRules(draft);
  // That all of a clone is blocked counts as a cause only where no ordering gives one.
  const isPlain = ({ when }: Rule<Cause>) => when.length === 1 || when.every((fact) => fact.holds);
  const lastResort = following.filter((rule) => !isPlain(rule));
  solver.addBatch([following.filter(isPlain)]);
  const compiled = new Map<Action, ReturnType<typeof rulesOf>>();
  for (const action of actions.toReversed())
    if (action.inputs.length > 0) compiled.set(action, rulesOf(draft, appearances, action));
  for (const { own, handedOn } of compiled.values())
    solver.addBatch([
      own,
      ...handedOn.map(({ member, rules }) => asMember(member, rules, compiled.get(member)?.own ?? [])),
    ]);
  solver.addBatch([migrationRules(draft)]);
  solver.solve();
  solver.addBatch([lastResort]);
  solver.solve();
}

/** A member first draws its own conclusions from what it is handed. An ordering of its own is the better explanation. */
function asMember(member: Action, handed: readonly Rule<Cause>[], own: readonly Rule<Cause>[]): Rule<Cause>[] {
  const closer = own.filter(
    ({ conclude, cause }) =>
      conclude === handed[0]?.conclude && 'other' in cause && cause.other.resource?.top !== member.resource?.top,
  );
  return closer
    .concat(handed)
    .map(({ when, unless, conclude, cause }) => ({ when, unless, conclude, cause, resume: own }));
}
