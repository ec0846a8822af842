/** The transition summary, as `crm_simulate` prints it and the scheduler logs it. */

import { Role, roleName } from '../model/role';
import { reportedRole } from '../model/tree';
import type { Plan } from '../plan';
import { type Action, type Cause, type FencingCause, operationOf } from '../plan/action';
import { outermost } from '../plan/phases';
import { type Change, changesOf } from './changes';

const FENCING: Readonly<Record<Exclude<FencingCause['kind'], 'never-unfenced'>, string>> = {
  'never-seen': 'peer has not been seen by the cluster',
  'left-cluster': 'peer is no longer part of the cluster',
  'controller-lost': 'peer process is no longer available',
  'membership-refused': 'peer failed Pacemaker membership criteria',
  'unexpectedly-down': 'peer is unexpectedly down',
  'unknown-state': 'peer was in an unknown state',
  requested: 'termination was requested',
  'no-quorum': 'cluster does not have quorum',
  'connection-unrecoverable': 'remote connection is unrecoverable',
  'resource-failed': '% failed there',
  'active-there': '% is thought to be active there',
  'actions-unrunnable': 'stop is unrunnable',
  'ticket-lost': 'deadman ticket was lost',
  unclean: 'node is unclean',
  'guest-unclean': 'guest is unclean',
  'stranded-resources': 'resources are active but connection is unrecoverable',
  'unprobed-resources': 'resources are in unknown state and connection is unrecoverable',
  'no-connection': 'the connection is unrecoverable',
  'device-redefined': 'Device definition changed',
  'device-changed': 'Device parameters changed',
  'device-reloaded': 'Device parameters changed (reload)',
};

const REMARKS: Partial<Record<Cause['kind'], string>> = {
  'nowhere-to-run': 'node availability',
  'definition-changed': 'resource definition change',
  'multiple-active': 'being multiply active',
  'no-quorum': 'no quorum',
  'quorum-freeze': 'quorum freeze',
};

const nameOf = (action: Action): string =>
  action.resource ? `${action.resource.id} ${operationOf(action)}` : operationOf(action);

export function fencingText(why: FencingCause): string {
  if (why.kind === 'never-unfenced') return `required by ${nameOf(why.before)}`;
  if (why.kind === 'active-there' && why.isRevocable)
    return `${why.resource.id} is active there (fencing will be revoked if remote connection can be re-established elsewhere)`;
  return FENCING[why.kind].replace('%', () => ('resource' in why ? why.resource.id : ''));
}

/** The text that follows "due to" in the transition summary. */
export function causeText(cause: Cause): string {
  if (cause.kind === 'fencing') return fencingText(cause.why);
  if (!('other' in cause)) return REMARKS[cause.kind] ?? cause.kind;
  if (cause.kind === 'colocation')
    return `colocation with ${cause.other.resource && outermost(cause.other.resource).id}`;
  return `${cause.kind === 'required' ? 'required' : 'unrunnable'} ${nameOf(cause.other)}`;
}

/** The roles and nodes in a summary line's parentheses. Roles are shown only if promotion is involved. */
function detailsOf(plan: Plan, { resource, from, to }: Change): string {
  const role = Math.max(reportedRole(resource), Role.Stopped) as Role;
  const next = plan.target(resource).role;
  const [was, will] = [roleName(role), roleName(next)];
  const moves = from && to && from !== to;
  if (role <= Role.Started && next <= Role.Unpromoted)
    return moves ? `${from.name} -> ${to.name}` : ((from ?? to)?.name ?? '');
  if (!from) return `${was} -> ${will} ${to?.name}`;
  if (!to || (role === next && !moves)) return `${was} ${from.name}`;
  if (!moves) return `${was} -> ${will} ${from.name}`;
  return role === next ? `${from.name} -> ${to.name} ${was}` : `${was} ${from.name} -> ${will} ${to.name}`;
}

export function resourceChanges(plan: Plan): { change: string; resource: string; details: string }[] {
  return changesOf(plan).map((each) => ({
    change: each.verb,
    resource: each.resource.id,
    details: detailsOf(plan, each),
  }));
}

function nodeLines(plan: Plan): string[] {
  return plan
    .actionsOf(null)
    .toReversed()
    .flatMap(({ operation, node, required: { cause }, meta }) => {
      if (operation !== 'stonith' || !node || !cause) return [];
      const machine = node.kind === 'guest' ? ` (resource: ${node.connection?.container?.id})` : '';
      return `  * Fence (${meta?.stonith_action}) ${node.name}${machine} '${causeText(cause)}'`;
    });
}

interface Columns {
  resource: number;
  details: number;
}

function widen(columns: Columns, resource: string, details: string): void {
  if (resource.length > columns.resource) columns.resource = resource.length + 2;
  columns.details = Math.max(columns.details, details.length);
}

/**
 * Formats the transition summary. The daemon passes `growing` to keep column widths between summaries; they only ever
 * increase.
 */
export function transitionSummary(plan: Plan, growing?: Columns): string[] {
  const rows = changesOf(plan).map((change) => ({ ...change, details: detailsOf(plan, change) }));
  const columns = growing ?? { resource: 5, details: 5 };
  if (!growing) for (const { resource, details } of rows) widen(columns, resource.id, details);
  const lines = rows.map(({ verb, resource, action, cause, details }) => {
    widen(columns, resource.id, details);
    const isBlocked = action.blocked.holds;
    const remark = cause
      ? `  due to ${causeText(cause)}${isBlocked ? ' (blocked)' : ''}`
      : isBlocked
        ? '  blocked'
        : '';
    return `  * ${verb.padEnd(8)}   ${resource.id.padEnd(columns.resource)}   ( ${details.padStart(columns.details)} )${remark}`;
  });
  return [...nodeLines(plan), ...lines];
}
