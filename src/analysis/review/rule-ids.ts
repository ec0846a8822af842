/** The rules that need only a CIB. */
const CIB_RULE_IDS = [
  'fencing-disabled',
  'startup-fencing-off',
  'fencing-not-required',
  'dlm-fencing-off',
  'quorum-ignored',
  'gfs2-not-frozen',
  'probes-off',
  'no-fence-device',
  'node-not-covered',
  'fence-level',
  'fence-device-disabled',
  'fence-device-banned',
  'fence-device-pretends',
  'fence-timeout',
  'no-monitor',
  'role-not-monitored',
  'rare-monitor',
  'failure-ignored',
  'failure-not-recovered',
  'stop-not-fenced',
  'needless-fencing',
  'short-timeout',
  'maintenance-mode',
  'node-maintenance',
  'unmanaged',
  'all-stopped',
  'standby',
  'node-offline',
  'leftover-ban',
  'leftover-move',
  'fail-count',
  'shutdown-lock',
  'nowhere-to-run',
  'no-failover',
  'no-capacity',
  'attribute-not-maintained',
  'attribute-set-by-hand',
  'ping-unused',
  'node-unhealthy',
  'storage-not-ordered',
  'storage-not-colocated',
  'disabled-dependency',
  'clone-not-interleaved',
  'open-export',
  'async-export',
  'export-lacks-rw',
] as const;

/** The rules that read a cluster's machines. */
const NODE_RULE_IDS = [
  'corosync-cannot-start',
  'corosync-differs',
  'authkey-differs',
  'corosync-unauthenticated',
  'node-holds-quorum',
  'quorum-too-low',
  'no-wait-for-all',
  'quorum-device-down',
  'sbd-without-watchdog',
  'watchdog-timeout',
  'unit-enabled',
  'unit-masked',
  'software-missing',
  'cluster-partly-enabled',
  'daemon-not-enabled',
  'guest-autostart',
  'firewall-not-permanent',
  'port-closed',
  'address-not-permanent',
  'address-conflict',
  'export-admits-no-client',
  'mount-at-boot',
  'volume-autoactivation',
  'no-system-id',
  'disk-not-in-devices-file',
  'no-cluster-locking',
  'gfs2-journals',
  'drbd-unprotected',
  'drbd-disconnected',
  'selinux-not-enforcing',
] as const;

/** The rules about iSCSI, which need no cluster. */
const SAN_RULE_IDS = [
  'target-not-saved',
  'target-not-restored',
  'target-disabled',
  'open-target',
  'volatile-storage',
  'manual-login',
  'initiator-without-acl',
  'initiator-name-shared',
  'single-path',
] as const;

export const RULE_IDS = [...CIB_RULE_IDS, ...NODE_RULE_IDS, ...SAN_RULE_IDS] as const;

export const isCibRule = (id: string): boolean => CIB_RULE_IDS.some((each) => each === id);

/** The rules that a CIB and corosync.conf can answer. The rest of a rehearsal's machines is invented. */
export const REHEARSAL_RULE_IDS: readonly RuleId[] = [
  ...CIB_RULE_IDS,
  'corosync-cannot-start',
  'corosync-differs',
  'corosync-unauthenticated',
  'node-holds-quorum',
  'quorum-too-low',
  'no-wait-for-all',
];

export type CibRuleId = (typeof CIB_RULE_IDS)[number];
export type NodeRuleId = (typeof NODE_RULE_IDS)[number];
export type SanRuleId = (typeof SAN_RULE_IDS)[number];
export type RuleId = (typeof RULE_IDS)[number];

/** The rules that object to a setting that is written down, and so hold for part of a configuration too. */
export const EXPLICIT_RULE_IDS: readonly RuleId[] = [
  'fencing-disabled',
  'startup-fencing-off',
  'dlm-fencing-off',
  'quorum-ignored',
  'probes-off',
  'failure-ignored',
  'maintenance-mode',
  'node-maintenance',
  'all-stopped',
  'standby',
  'leftover-ban',
  'leftover-move',
  'shutdown-lock',
  'open-export',
  'async-export',
];
