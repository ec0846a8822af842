/** The kinds of faults that `survives` can name. A lab's format fixes what `all` means, so that a release never makes it harder. */

const OF_FORMAT_4 = [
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

export const STRESS_KINDS = [...OF_FORMAT_4, 'reboot', 'uplink', 'slow-start', 'second-fault', 'dependency'] as const;

export type StressKind = (typeof STRESS_KINDS)[number];

/** What `survives: all` stands for in a lab of this format. */
export const allStressKinds = (format = 1): readonly StressKind[] => (format < 5 ? OF_FORMAT_4 : STRESS_KINDS);
