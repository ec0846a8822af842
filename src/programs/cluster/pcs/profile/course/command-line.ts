import type { Pcs } from '../../context';
import { PcsError } from '../../errors';
import { type KnownOptions, knownOptions } from '../../options';

export interface CommandLineProfile {
  readonly version: string;
  /** Every option that some subcommand has. */
  readonly options: KnownOptions;
  /** Ends a dangerous command unless an option confirms it. */
  readonly confirm: (pcs: Pcs, danger: string) => void;
}

/** Long options without a value. */
export const FLAGS: readonly string[] = [
  'agent-validation',
  'all',
  'autodelete',
  'brief',
  'config',
  'corosync',
  'debug',
  'defaults',
  'disabled',
  'enable',
  'expired',
  'force',
  'full',
  'groups',
  'help',
  'hide-inactive',
  'local',
  'master',
  'monitor',
  'no-cluster-uuid',
  'no-default-ops',
  'no-expire-check',
  'no-keys-sync',
  'no-strict',
  'no-watchdog-validation',
  'nodesc',
  'off',
  'overwrite',
  'pacemaker',
  'promoted',
  'safe',
  'simulate',
  'skip-offline',
  'start',
  'strict',
  'version',
  'wait',
];

/** Long options that need a value. */
export const VALUED: readonly string[] = [
  'after',
  'before',
  'booth-conf',
  'booth-key',
  'corosync_conf',
  'from',
  'group',
  'name',
  'node',
  'output-format',
  'request-timeout',
  'to',
  'token',
];

export const commandLine: CommandLineProfile = {
  version: '0.11.5',
  options: knownOptions(FLAGS, VALUED),
  confirm(pcs, danger) {
    if (!pcs.options.force) throw new PcsError(`${danger}, use --force to override`);
    pcs.warn(danger);
  },
};
