/** How the upgrade to schema 3.0 treats an obsolete option. The first matching rule applies. */
export interface OptionRule {
  readonly old: string;
  /** The option's new name. If absent, the option is dropped. */
  readonly name?: string;
  /** The section that the option moves to, if it moves. */
  readonly under?: 'rsc_defaults' | 'op_defaults' | 'meta_attributes';
  /** Restricts the rule to these values, separated by `|`. */
  readonly only?: string;
  /** The value that replaces the option's old value. */
  readonly value?: string;
  /** Advice to print with the upgrade message. */
  readonly advice?: string;
  readonly isWarning?: boolean;
}

const THRESHOLD = 'migration-threshold in rsc_defaults can be configured instead';
const ALERTS = 'standalone alerts can be configured instead';
const ISOLATION = 'i.e. resource at hand disabled; isolation wrappers obsoleted with bundle resources';
const STACKS = 'heartbeat|openais|classic openais|classic openais (with plugin)|cman';

/** Options whose underscores were replaced by dashes. */
const DASHED = [
  'dc_deadtime',
  'cluster_recheck_interval',
  'election_timeout',
  'no_quorum_policy',
  'remove_after_stop',
  'shutdown_escalation',
  'startup_fencing',
  'stonith_action',
  'stonith_enabled',
  'stop_orphan_actions',
  'stop_orphan_resources',
  'symmetric_cluster',
];

function withUnderscoreVariant(old: string, rule: Omit<OptionRule, 'old'>): OptionRule[] {
  return [
    { ...rule, old },
    { ...rule, old: old.replaceAll('-', '_') },
  ];
}

export const CLUSTER_OPTIONS: readonly OptionRule[] = [
  {
    old: 'cluster-infrastructure',
    only: STACKS,
    advice: 'corosync (2+) infrastructure can be used instead, though the value is not of significance',
  },
  ...DASHED.map((old) => ({ old, name: old.replaceAll('_', '-') })),
  ...withUnderscoreVariant('default-action-timeout', { name: 'timeout', under: 'op_defaults' }),
  ...withUnderscoreVariant('default-migration-threshold', { advice: THRESHOLD }),
  ...withUnderscoreVariant('default-resource-stickiness', { name: 'resource-stickiness', under: 'rsc_defaults' }),
  ...withUnderscoreVariant('default-resource-failure-stickiness', {
    name: 'migration-threshold',
    under: 'rsc_defaults',
    only: '-INFINITY',
    value: '1',
  }),
  ...withUnderscoreVariant('default-resource-failure-stickiness', { advice: THRESHOLD }),
  { old: 'expected-quorum-votes', advice: 'corosync (2+) infrastructure tracks quorum on its own' },
  ...withUnderscoreVariant('is-managed-default', { name: 'is-managed', under: 'rsc_defaults' }),
  { old: 'notification-agent', advice: ALERTS },
  { old: 'notification-recipient', advice: ALERTS },
  { old: 'transition_idle_timeout', name: 'cluster-delay' },
];

export const INSTANCE_ATTRIBUTES: readonly OptionRule[] = [
  { old: 'pcmk_arg_map' },
  { old: 'pcmk_list_cmd', name: 'pcmk_list_action' },
  { old: 'pcmk_monitor_cmd', name: 'pcmk_monitor_action' },
  { old: 'pcmk_off_cmd', name: 'pcmk_off_action' },
  { old: 'pcmk_on_cmd', name: 'pcmk_on_action' },
  { old: 'pcmk_reboot_cmd', name: 'pcmk_reboot_action' },
  { old: 'pcmk_status_cmd', name: 'pcmk_status_action' },
];

export const META_ATTRIBUTES: readonly OptionRule[] = [
  ...['isolation', 'isolation-host', 'isolation-instance', 'isolation-wrapper'].map((old) => ({
    old,
    name: 'target-role',
    value: 'Stopped',
    advice: ISOLATION,
    isWarning: true,
  })),
  ...withUnderscoreVariant('resource-failure-stickiness', {
    name: 'migration-threshold',
    only: '-INFINITY',
    value: '1',
  }),
  ...withUnderscoreVariant('resource-failure-stickiness', { advice: 'migration-threshold can be configured instead' }),
];
