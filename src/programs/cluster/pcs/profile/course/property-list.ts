/** A cluster property as Pacemaker declares it. */
export interface Property {
  readonly name: string;
  readonly type: string;
  readonly default?: string;
  /** The choices of the type `select`. */
  readonly values?: readonly string[];
}

/** Options of pacemaker-based, -controld and -schedulerd 2.1.5, by name. */
export const PROPERTIES: readonly Property[] = [
  { name: 'batch-limit', type: 'integer', default: '0' },
  { name: 'cluster-delay', type: 'time', default: '60s' },
  { name: 'cluster-infrastructure', type: 'string', default: 'corosync' },
  { name: 'cluster-ipc-limit', type: 'integer', default: '500' },
  { name: 'cluster-name', type: 'string', default: '' },
  { name: 'cluster-recheck-interval', type: 'time', default: '15min' },
  { name: 'concurrent-fencing', type: 'boolean', default: 'false' },
  { name: 'dc-deadtime', type: 'time', default: '20s' },
  { name: 'dc-version', type: 'string', default: 'none' },
  { name: 'election-timeout', type: 'time', default: '2min' },
  { name: 'enable-acl', type: 'boolean', default: 'false' },
  { name: 'enable-startup-probes', type: 'boolean', default: 'true' },
  { name: 'fence-reaction', type: 'string', default: 'stop' },
  { name: 'have-watchdog', type: 'boolean', default: 'false' },
  { name: 'join-finalization-timeout', type: 'time', default: '30min' },
  { name: 'join-integration-timeout', type: 'time', default: '3min' },
  { name: 'load-threshold', type: 'percentage', default: '80%' },
  { name: 'maintenance-mode', type: 'boolean', default: 'false' },
  { name: 'migration-limit', type: 'integer', default: '-1' },
  {
    name: 'no-quorum-policy',
    type: 'select',
    default: 'stop',
    values: ['stop', 'freeze', 'ignore', 'demote', 'suicide'],
  },
  { name: 'node-action-limit', type: 'integer', default: '0' },
  { name: 'node-health-base', type: 'integer', default: '0' },
  { name: 'node-health-green', type: 'integer', default: '0' },
  { name: 'node-health-red', type: 'integer', default: '-INFINITY' },
  {
    name: 'node-health-strategy',
    type: 'select',
    default: 'none',
    values: ['none', 'migrate-on-red', 'only-green', 'progressive', 'custom'],
  },
  { name: 'node-health-yellow', type: 'integer', default: '0' },
  { name: 'pe-error-series-max', type: 'integer', default: '-1' },
  { name: 'pe-input-series-max', type: 'integer', default: '4000' },
  { name: 'pe-warn-series-max', type: 'integer', default: '5000' },
  {
    name: 'placement-strategy',
    type: 'select',
    default: 'default',
    values: ['default', 'utilization', 'minimal', 'balanced'],
  },
  { name: 'priority-fencing-delay', type: 'time', default: '0' },
  { name: 'remove-after-stop', type: 'boolean', default: 'false' },
  { name: 'shutdown-escalation', type: 'time', default: '20min' },
  { name: 'shutdown-lock', type: 'boolean', default: 'false' },
  { name: 'shutdown-lock-limit', type: 'time', default: '0' },
  { name: 'start-failure-is-fatal', type: 'boolean', default: 'true' },
  { name: 'startup-fencing', type: 'boolean', default: 'true' },
  { name: 'stonith-action', type: 'select', default: 'reboot', values: ['reboot', 'off', 'poweroff'] },
  { name: 'stonith-enabled', type: 'boolean', default: 'true' },
  { name: 'stonith-max-attempts', type: 'integer', default: '10' },
  { name: 'stonith-timeout', type: 'time', default: '60s' },
  { name: 'stonith-watchdog-timeout', type: 'time', default: '0' },
  { name: 'stop-all-resources', type: 'boolean', default: 'false' },
  { name: 'stop-orphan-actions', type: 'boolean', default: 'true' },
  { name: 'stop-orphan-resources', type: 'boolean', default: 'true' },
  { name: 'symmetric-cluster', type: 'boolean', default: 'true' },
  { name: 'transition-delay', type: 'time', default: '0s' },
];
