/** Derives each resource's entry in the transition summary: a verb and the cause to print. */

import type { Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import type { Task } from '../model/task';
import { currentNodeOf, needsRecovery, primitivesOf } from '../model/tree';
import type { Plan } from '../plan';
import { type Action, type Cause, runs } from '../plan/action';
import { isLeftAlone } from '../plan/obstacles';
import { requiresFencing } from '../plan/recovery';

export interface Change {
  readonly verb: (typeof LINES)[number][0];
  readonly resource: Primitive;
  readonly from: Node | null;
  readonly to: Node | null;
  /** The action that represents the change, and determines whether it is shown as blocked. */
  readonly action: Action;
  readonly cause: Cause | null;
}

/** The subject of one summary line: a resource together with one node on which it is active. */
interface Subject {
  readonly resource: Primitive;
  readonly from: Node | null;
  readonly to: Node | null;
  readonly role: Role;
  action(task: Task): Action | undefined;
}

const needs = (subject: Subject, task: Task): boolean => subject.action(task)?.required.holds === true;

const TRAITS = {
  inactive: ({ from }) => !from,
  unplaced: ({ to }) => !to,
  elsewhere: ({ from, to }) => from !== to,
  failed: ({ resource }) => needsRecovery(resource),
  'to be promoted': ({ role }) => role === Role.Promoted,
  rises: ({ resource, role }) => role > resource.status.role,
  'goes down': (subject) => needs(subject, subject.action('stop') ? 'stop' : 'start'),
  'cannot start': ({ action }) => action('start')?.blocked.holds !== false,
  migrates: ({ action }) => {
    const arrival = action('migrate_from');
    return arrival !== undefined && runs(arrival);
  },
  reloads: (subject) => needs(subject, 'reload-agent'),
  promotes: (subject) => needs(subject, 'promote'),
  demotes: (subject) => subject.resource.status.role === Role.Promoted && needs(subject, 'demote'),
} satisfies Record<string, (subject: Subject) => boolean>;

type Line = readonly [verb: string, when: readonly (keyof typeof TRAITS)[], task: Task, explainedBy: readonly Task[]];

/**
 * Summary rules. The first row whose traits all hold supplies the verb, the representative task and the tasks to search
 * for a cause.
 */
const LINES = [
  ['Promote', ['inactive', 'to be promoted'], 'promote', ['promote']],
  ['Start', ['inactive'], 'start', ['start']],
  ['Stop', ['unplaced'], 'stop', ['stop', 'start']],
  ['Stop', ['goes down', 'cannot start'], 'stop', ['stop', 'start']],
  ['Migrate', ['migrates'], 'start', ['start']],
  ['Recover', ['goes down', 'failed'], 'stop', ['stop']],
  ['Move', ['goes down', 'elsewhere'], 'stop', ['stop']],
  ['Restart', ['goes down'], 'start', ['start']],
  ['Re-promote', ['demotes', 'promotes', 'to be promoted'], 'demote', ['demote']],
  ['Demote', ['demotes'], 'demote', ['demote']],
  ['Promote', ['promotes', 'rises'], 'promote', ['promote']],
  ['Reload', ['reloads'], 'reload-agent', []],
] as const satisfies readonly Line[];

export function changesOf(plan: Plan): Change[] {
  return plan.resources
    .flatMap(inSummaryOrder)
    .flatMap((resource) => subjectsOf(plan, resource))
    .flatMap((subject) => changeTo(plan, subject) ?? []);
}

function inSummaryOrder(resource: Resource): readonly Primitive[] {
  if (resource.kind !== 'bundle') return primitivesOf(resource);
  return resource.replicas.flatMap(({ ip, container, connection, instance }) =>
    [ip, container, connection, instance].filter((part) => part !== null),
  );
}

const isAtRest = ({ task, required, blocked }: Action): boolean =>
  task === 'probe' || !(required.holds || blocked.holds);

/** An unassigned resource gets a summary line for each node that it stops on. Any other resource gets at most one. */
function subjectsOf(plan: Plan, resource: Primitive): Subject[] {
  if (isLeftAlone(plan.cluster, resource) || plan.actionsOf(resource).every(isAtRest)) return [];
  const { node: to, role } = plan.target(resource);
  const origins = to ? [originOf(plan, resource)] : resource.status.activeOn;
  return origins.map((from) => {
    const action = (task: Task) =>
      plan.find(resource, task, task === 'stop' || task === 'demote' ? from : to) ?? plan.find(resource, task);
    return { resource, from, to, role, action };
  });
}

/**
 * The node that the summary shows a resource leaving. An unclean node is skipped unless the resource requires fencing.
 */
function originOf(plan: Plan, resource: Primitive): Node | null {
  if (plan.migrations.has(resource)) return currentNodeOf(resource);
  const { activeOn } = resource.status;
  return activeOn.find((node) => requiresFencing(resource) || (node.online && !node.unclean)) ?? activeOn[0] ?? null;
}

function changeTo(plan: Plan, subject: Subject): Change | null {
  const line = LINES.find(([, when]) => when.every((trait) => TRAITS[trait](subject)));
  const action = line && subject.action(line[2]);
  if (!line || !action) return null;
  const [verb, , , explainedBy] = line;
  const { resource, from, to } = subject;
  const causes = explainedBy.flatMap((task) => causesOf(plan, resource, subject.action(task)));
  const cause = causes.find((each) => isReportable(resource, each)) ?? null;
  return { verb, resource, from, to: verb === 'Stop' ? null : to, action, cause };
}

/**
 * An action's causes in the order in which they were found. If a stop replaces a blocked migration, that cause comes
 * first.
 */
function causesOf(plan: Plan, resource: Primitive, action: Action | undefined): Cause[] {
  if (!action) return [];
  const { task, required, blocked } = action;
  const facts = required.turn < blocked.turn ? [required, blocked] : [blocked, required];
  const causes = facts.flatMap(({ cause }) => cause ?? []);
  if (task !== 'stop') return causes.filter(({ kind }) => kind !== 'multiple-active');
  const ruledOut = plan.migrations.get(resource)?.ruledOut.cause;
  return ruledOut?.kind === 'no-migration' ? [ruledOut, ...causes] : causes;
}

function isReportable(resource: Primitive, cause: Cause): boolean {
  if (cause.kind === 'blocked' && cause.source !== null && cause.other.task === 'stop' && cause.other.resource?.blocked)
    return false;
  if ('other' in cause) return cause.other.resource !== resource;
  if (cause.kind === 'multiple-active') return resource.multipleActive === 'stop_unexpected';
  if (cause.kind === 'definition-changed') return resource.requires !== 'nothing';
  return cause.kind === 'nowhere-to-run' || cause.kind === 'no-quorum' || cause.kind === 'quorum-freeze';
}
