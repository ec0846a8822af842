/** What a plan does to each resource, in one word, with the action that tells why. */

import type { Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import { homeOf, primitivesOf } from '../model/tree';
import type { Plan } from '../plan';
import { type Action, type Cause, runs } from '../plan/action';
import { isLeftAlone } from '../plan/obstacles';

export type Verb =
  | 'Start'
  | 'Stop'
  | 'Restart'
  | 'Recover'
  | 'Move'
  | 'Migrate'
  | 'Reload'
  | 'Promote'
  | 'Demote'
  | 'Re-promote';

export interface Change {
  readonly verb: Verb;
  readonly resource: Primitive;
  readonly from: Node | null;
  readonly to: Node | null;
  /** The action that stands for the change. If it is blocked, so is the change. */
  readonly action: Action;
  /** What has brought the change about or holds it up, if that lies outside the resource and its placement. */
  readonly cause: Cause | null;
}

/** These are worth a remark; the other causes go without saying. */
const REMARKABLE = new Set(['nowhere-to-run', 'definition-changed', 'no-quorum', 'quorum-freeze', 'colocation']);

/** The first thing that was concluded about an action because of something else. */
function causeOf(plan: Plan, action: Action | undefined): Cause | null {
  if (!action) return null;
  const { resource, required, blocked } = action;
  const migration = resource && plan.migrations.get(resource);
  const grounding = migration?.stop === action ? migration.ruledOut.cause : null;
  if (grounding?.kind === 'no-migration') return grounding;
  const facts = blocked.turn <= required.turn ? [blocked, required] : [required, blocked];
  for (const { cause } of facts) {
    // Pacemaker names a changed definition only for a resource that requires quorum or more.
    if (!cause || (cause.kind === 'definition-changed' && resource?.requires === 'nothing')) continue;
    if (REMARKABLE.has(cause.kind) || ('other' in cause && cause.other.resource !== resource)) return cause;
    if (cause.kind === 'multiple-active' && resource?.multipleActive === 'stop_unexpected' && action.task === 'stop')
      return cause;
  }
  return null;
}

export function changesOf(plan: Plan): Change[] {
  return plan.resources.flatMap((resource) => {
    const parts =
      resource.kind === 'bundle'
        ? resource.replicas.flatMap(({ ip, container, connection, instance }) => [ip, container, connection, instance])
        : primitivesOf(resource);
    return parts.flatMap((part) => (part && !isLeftAlone(plan.cluster, part) ? changesTo(plan, part) : []));
  });
}

function changesTo(plan: Plan, resource: Primitive): Change[] {
  const { role, activeOn, failed, mustStop } = resource.status;
  // What waits for fencing is reported from the first node that has it, lost or not.
  const waits = resource.requires === 'fencing' || resource.requires === 'unfencing';
  const { node: to, role: nextRole } = plan.target(resource);
  const { partialMigration } = resource.status;
  const isFromFirst = partialMigration ? partialMigration.target !== to : waits;
  const from = (isFromFirst && activeOn[0]) || homeOf(resource);
  if (!from && !to) return [];
  const needed = (task: string) => plan.all(resource, task).findLast((action) => action.required.holds);
  const start = (to && plan.find(resource, 'start', to)) ?? plan.find(resource, 'start');
  const stop = plan.find(resource, 'stop', from) ?? plan.find(resource, 'stop');
  const change = (verb: Verb, action: Action | undefined, cause = causeOf(plan, action)): Change[] =>
    action ? [{ verb, resource, from, to, action, cause }] : [];

  if (stop && (nextRole === Role.Stopped || (start?.blocked.holds && (role !== nextRole || start.required.holds))))
    return (role === nextRole ? [from] : activeOn).flatMap((node) => {
      const action = plan.find(resource, 'stop', node) ?? stop;
      const cause = causeOf(plan, action) ?? causeOf(plan, start);
      return { verb: 'Stop', resource, from: node, to: null, action, cause };
    });
  const arrival = plan.find(resource, 'migrate_from');
  if (arrival && runs(arrival)) return change('Migrate', start, null);
  if (role === nextRole && needed('reload-agent')) return change('Reload', start, null);
  if (role === nextRole && !start?.required.holds)
    return needed('demote') && needed('promote') ? change('Re-promote', needed('promote')) : [];
  if (from && to && from !== to) return change(failed ? 'Recover' : 'Move', stop);
  if (failed && (role === nextRole || (mustStop && stop?.required.holds))) return change('Recover', stop);
  if (needed('reload-agent')) return change('Reload', start, null);
  if (role === nextRole || stop?.required.holds) return change('Restart', start);
  if (role === Role.Promoted) return change('Demote', plan.find(resource, 'demote'));
  if (nextRole === Role.Promoted) return change('Promote', plan.find(resource, 'promote'));
  return role <= Role.Stopped ? change(from ? 'Restart' : 'Start', start) : [];
}
