import type { Features } from './features';

/** The kinds of faults that `survives` can name. A lab's format fixes what `all` means, so that a release never makes it harder. */

const BASIC_KINDS = [
  'power-off',
  'freeze',
  'isolate',
  'split',
  'kill',
  'move',
  'storage-path',
  'storage-server',
  'quorum-device',
  'cold-restart',
] as const;

const EXTENDED_KINDS = [...BASIC_KINDS, 'reboot', 'uplink', 'slow-start', 'second-fault', 'dependency'] as const;

const TIMED_KINDS = [...EXTENDED_KINDS, 'rule-time'] as const;

/** Older rulesets have no scenarios of these kinds. */
export const LATEST_KINDS = ['link', 'panic', 'corosync', 'standby'] as const;

export const STRESS_KINDS = [...TIMED_KINDS, ...LATEST_KINDS] as const;

export type StressKind = (typeof STRESS_KINDS)[number];

/** What `survives: all` stands for. */
export function allStressKinds({ oneJudge, effects, extendedFaults }: Features): readonly StressKind[] {
  if (oneJudge) return STRESS_KINDS;
  return effects ? TIMED_KINDS : extendedFaults ? EXTENDED_KINDS : BASIC_KINDS;
}
