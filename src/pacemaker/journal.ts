import { entryOf } from '../kernel/records';
import { logTo } from '../machine/log';
import { settingsOf } from '../machine/systemd/sysconfig';
import type { Machine } from '../world/machine';
import type { PacemakerDaemon } from '../world/pacemaker';
import type { World } from '../world/world';
import { appendToLogfile, logfileOf } from './logfile';
import { hostOf } from './peers';
import { releaseOf } from './release/profile';

const PRIORITIES = { emerg: 0, alert: 1, crit: 2, error: 3, warning: 4, notice: 5, info: 6, debug: 7 } as const;

type Level = keyof typeof PRIORITIES;
type Daemon = PacemakerDaemon | 'pacemakerd';

function write(
  world: World,
  machine: Machine,
  daemon: Daemon,
  level: Level,
  texts: readonly string[],
  details?: string,
): void {
  if (world.discardsLogs) return;
  const state = machine.pacemaker;
  const isRemote = state?.remote !== undefined;
  if (isRemote && daemon !== 'execd') {
    // A remote node has no controller, so the message is logged on the connection's host.
    const host = hostOf(world, machine);
    if (host !== machine) write(world, host, daemon, level, texts, details);
    return;
  }
  const { reword } = releaseOf(world).daemons;
  const messages = texts.flatMap((text) => reword(daemon, text));
  const pid = daemon === 'pacemakerd' ? state?.pid : state?.daemons[daemon];
  const identifier = daemon === 'pacemakerd' ? 'pacemakerd' : `pacemaker-${isRemote ? 'remoted' : daemon}`;
  const lines = details === undefined ? messages : messages.map((message) => `${message} | ${details}`);
  appendToLogfile(world, machine, { identifier, pid: pid ?? 0, level }, lines);
  const { PCMK_logfacility: facility, PCMK_logpriority: threshold = '' } = settingsOf(machine, 'pacemaker');
  const priority = PRIORITIES[level];
  if (facility === 'none' || priority > (entryOf<number>(PRIORITIES, threshold) ?? PRIORITIES.notice)) return;
  const unit = isRemote ? 'pacemaker_remote.service' : 'pacemaker.service';
  for (const message of messages)
    logTo(world, machine, { identifier, priority, unit, pid: pid ?? null, message: ` ${level}: ${message}` });
}

/** Logs info messages to pacemaker.log. They reach the journal only if PCMK_logpriority includes them. */
export function logInfo(world: World, machine: Machine, daemon: PacemakerDaemon, ...messages: readonly string[]): void {
  write(world, machine, daemon, 'info', messages);
}

/** Logs a Pacemaker daemon's message to the journal and to pacemaker.log. `details` appears only in pacemaker.log. */
export function logMessage(
  world: World,
  machine: Machine,
  daemon: Daemon,
  level: Level,
  message: string,
  details?: string,
): void {
  write(world, machine, daemon, level, [message], details);
}

/** Logs the path of pacemaker.log when a daemon starts, or why it is unusable. */
export function logLogfilePath(world: World, machine: Machine, daemon: Daemon): void {
  const path = logfileOf(machine);
  const wanted = settingsOf(machine, 'pacemaker').PCMK_logfile ?? 'none';
  if (path !== null) logMessage(world, machine, daemon, 'notice', `Additional logging available in ${path}`);
  else if (wanted !== 'none' && wanted !== '/dev/null')
    logMessage(world, machine, daemon, 'warning', `Logging to '${wanted}' is disabled: No such file or directory`);
}
