/** A resource's state on one node, as a fold of its results over a state table. */

import { Exit, type HistoryEntry, type OnFail } from '../../model/history';
import { Role } from '../../model/role';
import type { Result } from './results';

/** An entry with all that the fold needs to know about it. */
export interface Event extends Pick<Result, 'outcome' | 'reported'> {
  readonly entry: HistoryEntry;
  /** `ignore` if it calls for no response. A failure that passes for a success may still call for one. */
  readonly onFail: OnFail;
  /** Of a failure: the highest role that the resource may have afterwards. */
  readonly roleLimit: Role | null;
  /** Of a failure: it is remembered until it is cleared, although the resource has been recovered since. */
  readonly lasting: boolean;
}

export interface LocalState {
  readonly role: Role;
  /** The failure that calls for the most drastic response, unless a later success has made up for it. */
  readonly failure: Event | null;
  /** The key of the operation that failed last. */
  readonly lastFailed: string | null;
  readonly roleLimit: Role | null;
}

export const UNKNOWN: LocalState = { role: Role.Unknown, failure: null, lastFailed: null, roleLimit: null };

/** A role; `active` keeps any active role and otherwise means Started; `same` changes nothing. */
type Next = Role | 'active' | 'same';

interface Row {
  readonly pending: Next;
  readonly success: Next;
  readonly failure: Next;
  /** Which earlier failures its success makes up for. */
  readonly repairs: 'any' | 'on-fail=demote' | 'its own' | 'none';
}

const TABLE: Readonly<Record<string, Row>> = {
  start: { pending: Role.Started, success: Role.Started, failure: 'active', repairs: 'any' },
  stop: { pending: 'same', success: Role.Stopped, failure: 'active', repairs: 'any' },
  promote: { pending: Role.Promoted, success: Role.Promoted, failure: Role.Promoted, repairs: 'any' },
  demote: { pending: 'same', success: Role.Unpromoted, failure: Role.Unpromoted, repairs: 'on-fail=demote' },
  migrate_to: { pending: 'same', success: 'active', failure: 'active', repairs: 'none' },
  migrate_from: { pending: 'same', success: Role.Started, failure: 'active', repairs: 'any' },
  monitor: { pending: 'same', success: 'active', failure: 'active', repairs: 'its own' },
};

const OTHER_TASK: Row = { pending: 'same', success: 'active', failure: 'active', repairs: 'none' };

/** From the mildest to the most drastic. */
const SEVERITY: readonly OnFail[] = [
  'ignore',
  'demote',
  'restart',
  'reconnect',
  'restart-container',
  'migrate',
  'block',
  'stop',
  'standby',
  'fence',
];

const worseOf = (failure: Event | null, event: Event): Event | null =>
  event.onFail !== 'ignore' && SEVERITY.indexOf(event.onFail) > SEVERITY.indexOf(failure?.onFail ?? 'ignore')
    ? event
    : failure;

function roleAfter(role: Role, next: Next): Role {
  if (next === 'same') return role;
  return next === 'active' ? (Math.max(role, Role.Started) as Role) : next;
}

/** A failed demotion leaves the role in doubt. Where nothing may be done about it, the worst is assumed. */
function nextOnFailure({ entry, onFail, reported }: Event, row: Row): Next {
  if (entry.task !== 'demote') return reported ?? row.failure;
  return onFail === 'block' ? Role.Promoted : entry.exit === Exit.NotRunning ? Role.Started : row.failure;
}

function afterFailure(state: LocalState, event: Event, row: Row): LocalState {
  return {
    role: roleAfter(state.role, nextOnFailure(event, row)),
    failure: worseOf(state.failure, event),
    lastFailed: event.entry.key,
    roleLimit: event.roleLimit ?? state.roleLimit,
  };
}

function isRepaired({ failure, lastFailed }: LocalState, { entry, reported }: Event, { repairs }: Row): boolean {
  // Once it is known not to run, there is nothing left to recover from.
  if (reported === Role.Stopped) return true;
  if (failure?.lasting) return false;
  if (repairs === 'on-fail=demote') return failure?.onFail === 'demote';
  return repairs === 'any' || (repairs === 'its own' && entry.key === lastFailed);
}

export function advance(state: LocalState, event: Event): LocalState {
  const row = TABLE[event.entry.task] ?? OTHER_TASK;
  switch (event.outcome) {
    case 'cancelled':
      return state;
    case 'expired':
      return { ...state, role: event.reported === Role.Promoted ? Role.Promoted : state.role };
    case 'pending':
      return { ...state, role: roleAfter(state.role, row.pending) };
    case 'failure':
      return afterFailure(state, event, row);
    default: {
      const role = roleAfter(state.role, event.reported ?? row.success);
      const { failure, roleLimit } = isRepaired(state, event, row) ? UNKNOWN : state;
      return { role, failure: worseOf(failure, event), lastFailed: state.lastFailed, roleLimit };
    }
  }
}
