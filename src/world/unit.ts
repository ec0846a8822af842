import type { ReplicationState } from './database';
import type { RegularFile } from './file';
import type { Millis } from './time';

/** Runtime state of a systemd unit. Its definition is in the unit file. */
export interface UnitState {
  /** What a cluster daemon was started with from /etc/sysconfig, or sshd from sshd_config. */
  settings?: Record<string, string>;
  active: 'inactive' | 'activating' | 'active' | 'deactivating' | 'failed' | 'reloading';
  /** systemd's sub-state, e.g. `running`, `dead`, `exited`, `failed`, `listening`. */
  sub: string;
  /** `success`, `exit-code`, `signal`, `timeout`, … */
  result: string;
  mainPid: number;
  /** Exit code or signal number of the main process when it ended, else null. */
  exitStatus: number | null;
  /** When the active state was last entered. */
  since: Millis;
  /** Unix ms of the process start, when one runs. */
  startedAt: Millis | null;
  restarts: number;
  /** The unit file and drop-ins as last loaded, in effect until the next daemon-reload. Null if not loaded. */
  loaded: LoadedUnit | null;
  /** Processes of the `Exec…=` lines that ran since the last start, for `systemctl status`. */
  commands: CommandRecord[];
  /** Pid of the `Exec…=` command that is running, or 0. */
  controlPid: number;
  /** When `active` was last left, or entered, for `Duration:`. */
  activeSince: Millis | null;
  activeUntil: Millis | null;
  /** Times of the latest starts, for the start limit. */
  starts: Millis[];
  /** The `Exec…=` setting being run, and the index of its command. */
  phase: { setting: string; index: number } | null;
  /** Result of the condition checks at the last start; null before the first. */
  conditionMet: boolean | null;
  /** When conditions and assertions were last checked. */
  checkedAt?: Millis;
  /** The assertion checks of the last start failed. */
  assertFailed?: true;
  /** Present while the unit is stopping. */
  end?: UnitEnd;
  /** `ExecStart=` was overridden or can't be spawned, so the simulated daemon of the package doesn't apply. */
  ownCommand?: true;
  /** The text set with `systemd-notify --status`. */
  statusText?: string;
  /** Present for timer units. */
  timer?: TimerState;
  /** Environment variables that describe the unit whose `OnFailure=` or `OnSuccess=` started this one. */
  monitor?: Record<string, string>;
}

/** How a main process ended: stopped by systemd, exited by itself, or killed by a signal. */
export type ServiceEnd = { kind: 'stopped' } | { kind: 'exited'; status: number } | { kind: 'signal'; signal: string };

/** State of a service that is stopping. */
export interface UnitEnd {
  /** A stop was requested, so it won't be restarted. */
  asked: boolean;
  /** How its main process ended, once it has. */
  main?: ServiceEnd;
}

/** State of a timer unit. */
export interface TimerState {
  /** When it last started its unit, as Unix ms; null: never. */
  last: Millis | null;
  /** The next elapse time, before `AccuracySec=` is applied; null if there is none or its unit is running. */
  next: Millis | null;
}

/** Text of a unit as loaded. */
export interface LoadedUnit {
  /** Path of the fragment. */
  path: string;
  /** The newest mtime (Unix ms) of the fragment and its drop-ins. */
  mtime: number;
  /** Texts of the fragment and its drop-ins, in order. */
  texts: string[];
  dropIns: string[];
}

/** A process that ran for an `Exec…=` line. */
export interface CommandRecord {
  setting: string;
  command: string;
  pid: number;
  /** `exited` or `killed`; null while it runs. */
  code: 'exited' | 'killed' | null;
  /** Exit status, or signal name. */
  status: number | string;
  /** There has been a daemon-reload since, after which systemd remembers only the main process. */
  stale?: true;
}

export type JobType = 'start' | 'stop' | 'restart' | 'reload' | 'verify-active';
/** As systemd names job results. */
export type JobResult = 'done' | 'failed' | 'dependency' | 'canceled' | 'timeout' | 'skipped' | 'assert' | 'invalid';

/** A systemd job. It runs once the jobs that it is ordered after have finished. */
export interface UnitJob {
  id: number;
  unit: string;
  type: JobType;
  state: 'waiting' | 'running';
  /** Asked for by name, rather than pulled in by another unit. */
  wanted: boolean;
}

/** One line of a machine's journal (journald and kernel log). */
export interface LogEntry {
  /** The kernel's ring buffer was cleared after this entry. */
  cleared?: true;
  time: Millis;
  /** 0 emergency … 7 debug, as syslog. */
  priority: number;
  /** syslog identifier, e.g. `systemd`, `corosync`, `kernel`. */
  identifier: string;
  /** The syslog facility, if the sender chose one: `local0`. */
  facility?: string;
  pid: number | null;
  /** Unit it belongs to. */
  unit: string | null;
  message: string;
  /** The host name at the time; if absent, the current one. */
  hostname?: string;
  /** Boot it belongs to. */
  boot: number;
}

/** A process as `ps` shows it. The code that runs it, if any, isn't in the world. */
export interface ProcessRecord {
  pid: number;
  ppid: number;
  uid: number;
  /** Full command line as `ps -f` shows it. */
  command: string;
  tty: string | null;
  startedAt: Millis;
  /** `S` sleeping, `R` running, `T` stopped, `Z` zombie. */
  state: 'R' | 'S' | 'D' | 'T' | 'Z';
  unit: string | null;
  /** Set for processes that belong to a terminal or a script: a fork or a reload drops them. */
  session: boolean;
  /** Nice value; absent: 0. */
  nice?: number;
  /** Working directory; absent: a daemon's, which is the root. */
  cwd?: string;
  /** Set once the file that it runs has been renamed or removed. Until then `command` names it. */
  executable?: Executable;
  /** What it has open that keeps a mount or a block device busy. */
  openFiles?: OpenPath[];
  /**
   * A command for the shell to run, for a process without a simulated behaviour. Absent for daemons and idle processes.
   */
  execute?: UnitExecution;
  /** Set for a simulated server, with or without a unit. Signals go to its behaviour. */
  daemon?: DaemonPart;
  /** A server that was started from a login shell, whose access to files SELinux doesn't restrict. */
  unconfined?: true;
  /** Pending signals of such a process. */
  signals?: string[];
}

/** The file that a process runs. */
export interface Executable {
  path: string;
  /** The file itself, once it has been removed or replaced. `path` is then where it last was. */
  deleted?: RegularFile;
}

/** A file or block device that a process has open. */
export interface OpenPath {
  path: string;
  /** The kernel's name, for a block device. */
  device?: string;
  /** As lsof shows it: `r`, `w`, or `u` for both. */
  access: 'r' | 'w' | 'u';
}

/** A process's role in a simulated server. */
export interface DaemonPart {
  /** Which server: `httpd`. */
  kind: string;
  role: 'main' | 'worker';
  /** It was told to exit and is about to. */
  ending?: boolean;
  /** The main process's configuration as it was read, as JSON. */
  memory?: string;
  /** PostgreSQL's main process has it, once there is anything to keep. */
  replication?: ReplicationState;
}

/** A command of a unit file, or a script that the cluster's executor runs, ready to be run. */
export interface UnitExecution {
  unit: string;
  argv: string[];
  env: Record<string, string>;
  cwd: string;
  user: string;
  /** The executor's call id, if this is a resource agent. */
  call?: number;
  /** The run number, if this is a fence agent. */
  fenceRun?: string;
  /** Its standard input; empty if absent. */
  stdin?: string;
  /** Output targets, in the syntax of `StandardOutput=`. Default: the journal. */
  streams?: { stdout: string; stderr: string };
  /** Its name in the journal; absent: the program's. */
  identifier?: string;
  /** If absent, its output is logged unchanged under its own name. */
  frame?: OutputFrame;
}

/** How a parent process wraps a command's output in the journal. */
export interface OutputFrame {
  pid: number;
  /** The text before and after each line. */
  before: string;
  after: string;
  /** The line logged when the command ends, or null. */
  last: string | null;
}
