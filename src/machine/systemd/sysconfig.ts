import { peek } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import { namesIn, type SupportTable } from '../../kernel/support';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { noticeSettings } from '../support-notice';
import type { UnitDefinition } from '../unitfile';
import { serviceEnvironment } from './commandline';

/** The variables of the cluster daemons' files in /etc/sysconfig, by the name of the file and of the service. */
export const SYSCONFIG: Readonly<Record<string, SupportTable>> = {
  pacemaker: {
    works: `PCMK_logfacility PCMK_logpriority PCMK_logfile PCMK_logfile_mode PCMK_fail_fast PCMK_panic_action PCMK_node_start_state
      PCMK_node_action_limit PCMK_authkey_location PCMK_remote_address PCMK_remote_port`,
    harmless: `PCMK_ipc_type PCMK_ipc_buffer PCMK_dh_min_bits PCMK_dh_max_bits PCMK_tls_priorities G_SLICE MALLOC_CHECK_
      MALLOC_PERTURB_ VALGRIND_OPTS`,
    unsimulated: `PCMK_debug=no PCMK_stderr=no PCMK_trace_functions PCMK_trace_files PCMK_trace_formats PCMK_trace_tags
      PCMK_blackbox=no PCMK_trace_blackbox PCMK_schema_directory PCMK_valgrind_enabled=no PCMK_callgrind_enabled=no`,
    alternatives: { PCMK_debug: 'PCMK_logpriority=info' },
  },
  pcsd: {
    works: 'PCSD_PORT PCSD_BIND_ADDR PCSD_SESSION_LIFETIME PCSD_DISABLE_GUI',
    harmless: 'PCSD_SSL_OPTIONS PCSD_SSL_CIPHERS RACK_ENV NO_PROXY',
    unsimulated: 'PCSD_DEBUG=false PCSD_SSL_CERT_SYNC_ENABLED=false HTTPS_PROXY',
  },
  sbd: {
    works: `SBD_DEVICE SBD_PACEMAKER SBD_STARTMODE SBD_DELAY_START SBD_WATCHDOG_DEV SBD_WATCHDOG_TIMEOUT SBD_TIMEOUT_ACTION
      SBD_SYNC_RESOURCE_STARTUP SBD_OPTS`,
    harmless: 'SBD_MOVE_TO_ROOT_CGROUP',
  },
  corosync: { harmless: 'COROSYNC_INIT_TIMEOUT', unsimulated: 'COROSYNC_OPTIONS' },
};

export const sysconfigOf = (unit: string): SupportTable | undefined =>
  entryOf(SYSCONFIG, unit.replace(/(_remote|-ruby)?\.service$/, ''));

/** Saves the supported variables of a starting service's environment, and reports those that are not simulated. */
export function readSettings(world: World, machine: Machine, unit: string, definition: UnitDefinition): void {
  const table = sysconfigOf(unit);
  const state = entryOf(machine.units, unit);
  if (!table || !state) return;
  const variables = Object.entries(serviceEnvironment(machine, unit, definition));
  noticeSettings(world, machine.name, table, variables, `the environment of ${unit.replace('-ruby', '')}`);
  // Pacemaker takes an empty PCMK_logfile for a path.
  const given = variables.filter(([name, value]) => value !== '' || name === 'PCMK_logfile');
  const acting = given.filter(([name]) => namesIn(table.works).includes(name));
  if (acting.length > 0) state.settings = Object.fromEntries(acting);
  else delete state.settings;
}

/** The units that read each file in /etc/sysconfig. */
const UNITS = { pacemaker: ['pacemaker.service', 'pacemaker_remote.service'], pcsd: ['pcsd.service'] };

/**
 * Returns a service's environment variables as they were when it started. Edits to its sysconfig file take effect only
 * after a restart.
 */
export function settingsOf(machine: Machine, service: 'pacemaker' | 'pcsd'): Readonly<Record<string, string>> {
  const units = peek(machine, 'units');
  for (const name of UNITS[service]) {
    const unit = peek(units, name);
    const settings = unit && peek(unit, 'settings');
    if (settings) return settings;
  }
  return {};
}
