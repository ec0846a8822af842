/** Interprets a history entry's exit and execution status, without regard to on-fail or expiry. */

import { Execution, Exit, type HistoryEntry } from '../../model/history';
import type { Primitive } from '../../model/resource';
import { Role } from '../../model/role';
import type { Event } from './fold';
import { isProbe } from './operation-log';

export interface Result extends Pick<Event, 'outcome' | 'reported'> {
  /** Whether the failure bans the resource from the node or from the whole cluster, because a retry cannot succeed. */
  readonly rulesOut: 'node' | 'cluster' | null;
}

const result = (outcome: Result['outcome'], more?: Partial<Result>): Result => ({
  outcome,
  reported: null,
  rulesOut: null,
  ...more,
});

const PENDING = result('pending');
const SUCCEEDED = result('success');
const FOUND_STOPPED = result('success', { reported: Role.Stopped });
const FOUND_PROMOTED = result('success', { reported: Role.Promoted });
const UNAVAILABLE = result('unavailable', { reported: Role.Stopped, rulesOut: 'node' });
const FAILED = result('failure');
const FAILED_PROMOTED = result('failure', { reported: Role.Promoted });
const FAILED_HERE = result('failure', { rulesOut: 'node' });
const FAILED_ANYWHERE = result('failure', { rulesOut: 'cluster' });

/** The results for execution statuses in which the agent did not finish, so that its exit status is meaningless. */
const UNANSWERED: Readonly<Record<number, Result>> = {
  [Execution.Pending]: PENDING,
  [Execution.Cancelled]: result('cancelled'),
  [Execution.HardError]: FAILED_HERE,
  [Execution.FatalError]: FAILED_ANYWHERE,
  [Execution.NotInstalled]: FAILED_HERE,
  [Execution.NoFenceDevice]: FAILED_HERE,
  [Execution.NoSecrets]: FAILED_HERE,
};

interface Answer {
  readonly usually: Result;
  /** Exceptions to the usual result. The first one that applies is used. */
  readonly except?: readonly (readonly [(entry: HistoryEntry, resource: Primitive) => boolean, Result])[];
}

const isExpected = (entry: HistoryEntry): boolean => exitOf(entry) === entry.expected;

const ANSWERS: Readonly<Record<number, Answer>> = {
  [Exit.Success]: {
    usually: FAILED,
    except: [[(entry) => isExpected(entry) || isProbe(entry) || entry.expected === null, SUCCEEDED]],
  },
  [Exit.NotRunning]: {
    usually: FAILED,
    except: [[(entry, { unmanaged }) => isExpected(entry) || isProbe(entry) || unmanaged !== null, FOUND_STOPPED]],
  },
  [Exit.Promoted]: {
    usually: FAILED_PROMOTED,
    except: [[(entry) => isExpected(entry) || isProbe(entry), FOUND_PROMOTED]],
  },
  [Exit.FailedPromoted]: { usually: FAILED_PROMOTED },
  [Exit.InvalidArguments]: {
    usually: FAILED_HERE,
    except: [[(entry, { top }) => isProbe(entry) && top.kind !== 'bundle', UNAVAILABLE]],
  },
  [Exit.Unimplemented]: { usually: FAILED_HERE, except: [[({ intervalMs }) => intervalMs > 0, FAILED]] },
  [Exit.NoPermission]: { usually: FAILED_HERE },
  [Exit.NotInstalled]: { usually: FAILED_HERE, except: [[isProbe, UNAVAILABLE]] },
  [Exit.NotConfigured]: { usually: FAILED_ANYWHERE },
};

const DEGRADED: Readonly<Record<number, number>> = {
  [Exit.Degraded]: Exit.Success,
  [Exit.DegradedPromoted]: Exit.Promoted,
};

/** An entry's exit status, with a monitor's degraded statuses mapped to their healthy equivalents. */
export const exitOf = ({ task, exit }: HistoryEntry): number =>
  exit >= Exit.Degraded && task === 'monitor' ? (DEGRADED[exit] ?? exit) : exit;

/** Whether a probe determined the resource's role, even if it was not the expected one. */
export const isAnsweredProbe = (entry: HistoryEntry): boolean =>
  isProbe(entry) && ([Exit.Success, Exit.NotRunning, Exit.Promoted] as number[]).includes(exitOf(entry));

export function resultOf(entry: HistoryEntry, resource: Primitive): Result {
  const { execution } = entry;
  if (execution === Execution.NotInstalled && isProbe(entry)) return UNAVAILABLE;
  if (execution !== Execution.Done && execution !== Execution.Error) return UNANSWERED[execution] ?? FAILED;
  const answer = ANSWERS[exitOf(entry)];
  for (const [applies, instead] of answer?.except ?? []) if (applies(entry, resource)) return instead;
  return answer?.usually ?? FAILED;
}
