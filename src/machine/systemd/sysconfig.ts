import { entryOf } from '../../kernel/records';
import type { SupportTable } from '../../kernel/support';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { noticeSettings } from '../support-notice';
import type { UnitDefinition } from '../unitfile';
import { serviceEnvironment } from './commandline';

/** The variables of the cluster daemons' files in /etc/sysconfig, by the name of the file and of the service. */
export const SYSCONFIG: Readonly<Record<string, SupportTable>> = {
  pacemaker: {
    harmless: `PCMK_ipc_type PCMK_ipc_buffer PCMK_dh_min_bits PCMK_dh_max_bits PCMK_tls_priorities G_SLICE MALLOC_CHECK_
      MALLOC_PERTURB_ VALGRIND_OPTS`,
    unsimulated: `PCMK_logfacility=daemon PCMK_logpriority=notice PCMK_logfile=/var/log/pacemaker/pacemaker.log
      PCMK_logfile_mode=0660 PCMK_debug=no PCMK_stderr=no PCMK_trace_functions PCMK_trace_files PCMK_trace_formats PCMK_trace_tags
      PCMK_blackbox=no PCMK_trace_blackbox PCMK_fail_fast=no PCMK_panic_action=reboot PCMK_node_start_state=default
      PCMK_authkey_location=/etc/pacemaker/authkey PCMK_remote_address PCMK_remote_port=3121 PCMK_schema_directory
      PCMK_valgrind_enabled=no PCMK_callgrind_enabled=no`,
    alternatives: { PCMK_node_start_state: 'pcs node standby' },
  },
  pcsd: {
    harmless: 'PCSD_SSL_OPTIONS PCSD_SSL_CIPHERS RACK_ENV NO_PROXY',
    unsimulated: `PCSD_DEBUG=false PCSD_PORT=2224 PCSD_BIND_ADDR=:: PCSD_SESSION_LIFETIME=3600 PCSD_DISABLE_GUI=false
      PCSD_SSL_CERT_SYNC_ENABLED=false HTTPS_PROXY`,
  },
  sbd: {
    works: `SBD_DEVICE SBD_PACEMAKER SBD_STARTMODE SBD_DELAY_START SBD_WATCHDOG_DEV SBD_WATCHDOG_TIMEOUT SBD_TIMEOUT_ACTION
      SBD_SYNC_RESOURCE_STARTUP SBD_OPTS`,
    harmless: 'SBD_MOVE_TO_ROOT_CGROUP',
  },
  corosync: { harmless: 'COROSYNC_INIT_TIMEOUT', unsimulated: 'COROSYNC_OPTIONS' },
};

/** Reports the variables in a starting service's environment that have no effect here. */
export function noticeEnvironment(world: World, machine: Machine, unit: string, definition: UnitDefinition): void {
  const name = unit.replace(/\.service$/, '');
  const table = entryOf(SYSCONFIG, name);
  if (!table) return;
  const variables = Object.entries(serviceEnvironment(machine, unit, definition));
  noticeSettings(world, machine.name, table, variables, `the environment of ${unit}`);
}
