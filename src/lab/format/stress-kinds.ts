/** The kinds of faults that `survives` can name. `all` stands for every one of them. */
export const STRESS_KINDS = [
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
  'reboot',
  'uplink',
  'slow-start',
  'second-fault',
  'dependency',
  'rule-time',
  'link',
  'panic',
  'corosync',
  'standby',
] as const;

export type StressKind = (typeof STRESS_KINDS)[number];
