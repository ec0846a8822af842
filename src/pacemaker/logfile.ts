/** pacemaker.log, which all daemons share. Each line names the function that wrote it. */

import { findGroup, findUser } from '../machine/accounts';
import { exists, peekInode } from '../machine/files';
import { localStamp } from '../machine/local-time';
import { settingsOf } from '../machine/systemd/sysconfig';
import { writeOrDrop } from '../storage/full-disk';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { unixMs } from './time';

const PATH = '/var/log/pacemaker/pacemaker.log';
const MODE = 0o660;
/** The log file's size limit. It is needed because logrotate is not simulated and the world stores the whole text. */
const LIMIT = 128 * 1024;

/** Maps messages to the function names seen in recorded logs. The first matching pattern applies. */
const WRITERS: readonly (readonly [begin: RegExp, writer: string])[] = [
  [/^(Diff: |\+[+~ ] |-- )/, 'cib_perform_op'],
  [/^Completed cib_/, 'cib_process_request'],
  [/^Processing graph/, 'do_te_invoke'],
  [/^Transition \d+ action/, 'process_graph_event'],
  [/^(Resource agent|Process) \S+ timed out/, 'async_action_complete'],
  [/^executing - /, 'log_execute'],
  [/^\S+ \w+ \(call \d+/, 'log_finished'],
  [/^Unexpected result|^If it is not possible/, 'unpack_rsc_op_failure'],
  [/^(Preventing|Rescheduling|Ignoring expired|No further recovery)/, 'unpack_rsc_op'],
  [/^(On loss of quorum|Blind faith)/, 'unpack_config'],
  [/^Fencing and resource management/, 'cluster_status'],
  [/^(Cluster|Remote|Guest) node \S+ (will be fenced|is unclean)/, 'pe_fence_node'],
  [/^We can fence/, 'pe_can_fence'],
  [/^\S+ is unclean$/, 'determine_online_status'],
  [/^Scheduling node/, 'schedule_fencing'],
  [/^(Node \S+ is unclean|No fencing will|Unclean nodes|Resource functionality)/, 'schedule_fencing_and_shutdowns'],
  [/^Stop of failed/, 'order_stop_vs_fencing'],
  [/^\S+ on \S+ is unrunnable/, 'update_resource_action_runnable'],
  [/^\S+ cannot run on/, 'pcmk__threshold_reached'],
  [/^Clearing failure/, 'pe__clear_failcount'],
  [/^Resource \S+ cannot run anywhere/, 'pcmk__primitive_assign'],
  [/^(\w+ resource \S+ might be active|See https)/, 'pcmk__primitive_create_actions'],
  [/^Configuration errors found/, 'pcmk__log_transition_summary'],
  [/^Caught '/, 'crm_signal_dispatch'],
  [/^(Shutting down Pacemaker|Shutdown complete)/, 'pcmk_shutdown_worker'],
  [/^Stopping (subdaemon )?pacemaker-/, 'stop_child'],
  [/^(Starting Pacemaker|Pacemaker daemon|OCF resource agent)/, 'main'],
  [/^Connecting to corosync/, 'crm_cluster_connect'],
  [/not found: No such file/, 'pcmk__daemon_can_write'],
  [/^Could not verify cluster configuration/, 'cib_file_read_and_verify'],
  [/^(Primary configuration|Continuing with an empty)/, 'readCibXmlFile'],
  [/^Pacemaker CIB manager/, 'cib_init'],
  [/^Pacemaker controller/, 'do_started'],
  [/^Initiating controller shutdown/, 'crm_shutdown'],
  [/^Lost connection to cluster layer/, 'pcmk_cpg_destroy'],
  [/^Quorum (acquired|lost)/, 'quorum_notification_cb'],
  [/^No quorum/, 'pcmk__corosync_quorum_connect'],
  [/^Node \S+ state is now/, 'update_peer_state_iter'],
  [/^(Our peer on the DC|Our DC node|Stonith\/shutdown of node)/, 'peer_update_callback'],
  [/^State transition/, 'do_state_transition'],
  [/^Transition \d+ aborted/, 'abort_transition_graph'],
  [/^Transition \d+ \(/, 'pcmk__execute_graph'],
  [/^Input I_/, 'do_log'],
  [/^Cluster does not have watchdog/, 'stonith__watchdog_fencing_enabled_for_node_api'],
  [/^Initiating /, 'execute_rsc_action'],
  [/^Requesting local execution/, 'do_lrm_rsc_op'],
  [/^Result of /, 'log_executor_event'],
  [/^Calculated transition/, 'pcmk__log_transition_summary'],
  [/^(Resource start-up|Either configure|NOTE: Clusters)/, 'unpack_resources'],
  [/^Actions: /, 'log_list_item'],
  [/^Setting /, 'update_attr_on_host'],
  [/^Removing all /, 'attrd_peer_remove'],
  [/^High CPU load/, 'throttle_check_thresholds'],
  [/^Requesting fencing/, 'controld_execute_fence_action'],
];
/** The function name logged for messages that match no pattern. */
const DEFAULT_FUNCTION_NAME = 'crm_log';

const writerOf = (message: string) => WRITERS.find(([begin]) => begin.test(message))?.[1] ?? DEFAULT_FUNCTION_NAME;

/** The log file's path; null if file logging is disabled or the path is unusable. */
export function logfileOf(machine: Machine): string | null {
  const path = settingsOf(machine, 'pacemaker').PCMK_logfile ?? PATH;
  if (!path.startsWith('/')) return null;
  const file = peekInode(machine, path);
  if (file) return file.kind === 'file' ? path : null;
  return peekInode(machine, path.replace(/[^/]*$/, '.'))?.kind === 'directory' ? path : null;
}

function modeOf(machine: Machine): number {
  const given = Number.parseInt(settingsOf(machine, 'pacemaker').PCMK_logfile_mode ?? '', 8);
  return given > 0 ? given & 0o777 : MODE;
}

/** Appends lines in the format `Nov 22 11:36:25.571 node1.example.com pacemaker-attrd [407] (main) \tnotice: …`. */
export function appendToLogfile(
  world: World,
  machine: Machine,
  { identifier, pid, level }: { identifier: string; pid: number; level: string },
  messages: readonly string[],
): void {
  if (messages[0]?.startsWith('Additional logging available') ?? true) return;
  const path = logfileOf(machine);
  if (path === null) return;
  const time = unixMs(world);
  const stamp = `${localStamp(machine, time)}.${String(time % 1000).padStart(3, '0')}`;
  const head = `${stamp} ${machine.hostname} ${identifier.padEnd(20)}[${pid}]`;
  const owner = exists(machine, path)
    ? {}
    : { uid: findUser(machine, 'hacluster')?.uid ?? 0, gid: findGroup(machine, 'haclient')?.gid ?? 0 };
  const text = messages.map((message) => `${head} (${writerOf(message)}) \t${level}: ${message}\n`).join('');
  const file = writeOrDrop(machine, path, text, { time, append: true, mode: MODE, ...owner });
  // Each daemon sets the mode when it opens the file.
  if (machine.pacemaker?.phase === 'starting') file.mode = modeOf(machine);
  if (file.content.length > LIMIT)
    file.content = file.content.slice(file.content.indexOf('\n', file.content.length - (LIMIT * 3) / 4) + 1);
}
