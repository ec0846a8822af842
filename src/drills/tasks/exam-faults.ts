import type { Cause } from '../cause';
import { builtInCauses } from '../library';
import type { TaskSkill } from './code';
import type { Kind } from './kind';

/** Their tasks change the fence devices or are tried by losing nodes, so a fault in fencing would cost their points too. */
const NEED_FENCING: readonly TaskSkill[] = ['membership', 'quorum', 'fencing'];

export const needsFencing = ({ skill }: Kind): boolean => NEED_FENCING.includes(skill);

export interface ExamFault {
  readonly id: string;
  readonly cause: Cause;
  /** Whether such a task would be hindered by the fault, or would repair it in passing. */
  readonly clashesWith: (kind: Kind) => boolean;
}

/**
 * The causes that are alike in difficulty: one change that outlasts a restart, leaves every node online and the service up,
 * and spoils the next failover. Left unrepaired, it must not fail the guard, as `fence-password` would.
 * Links deal from this list, so a change needs a new edition.
 */
const GROUPS: readonly { clashesWith: ExamFault['clashesWith']; ids: readonly string[] }[] = [
  {
    clashesWith: () => false,
    ids: [
      'config-drift',
      'forgotten-ban',
      'http-port-closed',
      'moved-page-label',
      'package-missing',
      'status-page-missing',
      'unit-masked',
    ],
  },
  { clashesWith: ({ skill }) => skill === 'placement', ids: ['anti-colocation', 'no-capacity'] },
  {
    clashesWith: needsFencing,
    ids: [
      'fence-address',
      'fence-agent-missing',
      'fence-device-banned',
      'fence-device-disabled',
      'fence-fake-success',
      'fence-host-map',
      'fence-level',
      'fence-timeout',
      'fence-wrong-plug',
      'fencing-disabled',
      'lopsided-votes',
      'two-node-missing',
    ],
  },
];

export const examFaults = (): ExamFault[] =>
  GROUPS.flatMap(({ clashesWith, ids }) =>
    builtInCauses()
      .filter(({ id }) => ids.includes(id))
      .map((cause) => ({ id: cause.id, cause, clashesWith })),
  );
