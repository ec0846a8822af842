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

export const STRESS_KINDS = [...EXTENDED_KINDS, 'rule-time'] as const;

export type StressKind = (typeof STRESS_KINDS)[number];

/** What `survives: all` stands for. */
export const allStressKinds = (features: Features): readonly StressKind[] =>
  features.effects ? STRESS_KINDS : features.extendedFaults ? EXTENDED_KINDS : BASIC_KINDS;
