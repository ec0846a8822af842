/** The faults of a promise about a cluster's services. */
export const FAULT_KINDS = [
  'power-off',
  'freeze',
  'panic',
  'reboot',
  'standby',
  'kill',
  'corosync',
  'isolate',
  'split',
  'link',
  'uplink',
  'storage-path',
  'quorum-device',
  'restart',
] as const;

export type PromisedFault = (typeof FAULT_KINDS)[number];

export const isPromisedFault = (kind: string): kind is PromisedFault => FAULT_KINDS.some((each) => each === kind);
