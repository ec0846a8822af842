/** The faults of a promise about the lab's customers. They are aimed by what the shop does, not by its configuration. */
export const DISASTER_KINDS = [
  'kill',
  'hang',
  'kill-database',
  'power-off',
  'freeze',
  'uplink',
  'switch',
  'bmc',
  'pdu',
  'disk',
  'replication',
  'blackout',
] as const;

export type DisasterKind = (typeof DISASTER_KINDS)[number];

export const isDisasterKind = (kind: string): kind is DisasterKind => DISASTER_KINDS.some((each) => each === kind);
