/** keepalived's parent process, which systemd runs and which supervises the VRRP process. */
import { schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { DaemonBehaviour } from '../../machine/daemon';
import { exists, pathFrom, removeFileIfThere, writeFile } from '../../machine/files';
import { logTo } from '../../machine/log';
import type { ServiceBehaviour } from '../../machine/service';
import { noticeNotSimulated } from '../../machine/support-notice';
import { addProcess } from '../../machine/systemd/processes';
import { serviceExited } from '../../machine/units';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { messagesOf } from './config/parser';
import { CONFIG_PATH, type Config, readConfig } from './config/read';
import { fileProblem } from './config/source';
import { cancelTimers, configure, shutDown } from './lifecycle';
import { type Router, routerOn, say, UNIT } from './router';
import { scriptEnded } from './scripts';

const READY_MS = 30;
const STOP_MS = 1000;
const CONFIG_ERROR = 2;
const PID_FILE = '/run/keepalived.pid';
const VRRP_PID_FILE = '/run/vrrp.pid';

export const versionOf = ({ packages }: Machine): string =>
  `Keepalived ${packages.keepalived?.version.includes('2.2.7') ? 'v2.2.7 (01/16,2022)' : 'v2.2.8 (04/04,2023)'}`;

interface Parent {
  readonly world: World;
  readonly machine: Machine;
  readonly pid: number;
  readonly command: string;
  log(message: string): void;
}

function parentOf(world: World, machine: Machine, pid = entryOf(machine.units, UNIT)?.mainPid ?? 0): Parent {
  const log = (message: string) => logTo(world, machine, { identifier: 'Keepalived', pid, unit: UNIT, message });
  return { world, machine, pid, command: machine.processes[pid]?.command.trim() ?? '', log };
}

function read({ world, machine, command, log }: Parent): Config | null {
  const path = pathFrom('/', / (?:-f ?|--use-file[= ])(\S+)/.exec(command)?.[1] ?? CONFIG_PATH);
  const problem = fileProblem(machine, path);
  log(problem ?? `Configuration file ${path}`);
  if (problem !== null) return null;
  const config = readConfig(plain(machine), path);
  for (const message of messagesOf(config.problems, 'parent')) log(message);
  for (const what of config.unsimulated) noticeNotSimulated(world, machine.name, what);
  return config;
}

const isEmpty = ({ instances, unsimulated, problems }: Config) =>
  instances.length + unsimulated.length === 0 && !problems.some(({ severity }) => severity === 'incomplete');

/** Returns false if the configuration is unusable, which ends keepalived even in a reload. */
function load(parent: Parent, router: Router, config: Config): boolean {
  for (const message of messagesOf(config.problems, 'vrrp')) say(router, message);
  const isUsable = !config.problems.some(({ severity }) => severity === 'fatal' || severity === 'incomplete');
  if (isUsable) configure(router, config);
  else {
    // After a reload, the addresses that it held stay on the machine.
    router.daemon.instances = [];
    parent.log(`pid ${router.daemon.pid} exited with permanent error CONFIG. Terminating`);
    finish(parent, true);
  }
  return isUsable;
}

function startChild(parent: Parent, config: Config): boolean {
  const { world, machine, command } = parent;
  const pid = addProcess(world, machine, { command, unit: UNIT, ppid: parent.pid });
  parent.log(`Starting VRRP child process, pid=${pid}`);
  writeFile(machine, PID_FILE, `${parent.pid}\n`, { time: world.epoch + world.now });
  writeFile(machine, VRRP_PID_FILE, `${pid}\n`, { time: world.epoch + world.now });
  const logsDetail = / (-[a-zA-Z]*D|--log-detail)/.test(command);
  machine.keepalived = { pid, logsDetail, instances: [], groups: [], scripts: [], processes: [], downDevices: [] };
  return load(parent, { world, machine, daemon: machine.keepalived }, config);
}

/** The VRRP process gives its addresses up even if the parent is killed, unless it is suspended. */
function finish({ world, machine, log }: Parent, isOrderly: boolean): void {
  const daemon = machine.keepalived;
  if (!daemon) return;
  const router = { world, machine, daemon };
  if (isOrderly || routerOn(world, machine.name)) shutDown(router);
  cancelTimers(router);
  if (isOrderly) {
    say(router, 'Stopped');
    log(`Stopped ${versionOf(machine)}`);
    for (const path of [PID_FILE, VRRP_PID_FILE]) removeFileIfThere(machine, path, world.epoch + world.now);
  }
  delete machine.keepalived;
}

const exit = (world: World, { name }: Machine, status: number) =>
  serviceExited(world, name, UNIT, { kind: 'exited', status });

function reload(world: World, machine: Machine): void {
  const parent = parentOf(world, machine);
  const router = routerOn(world, machine.name);
  parent.log('Reloading ...');
  const config = read(parent);
  if (!router || !config) return;
  say(router, 'Reloading');
  if (load(parent, router, config)) parent.log('Reload complete');
  else exit(world, machine, CONFIG_ERROR);
}

export const keepalivedUnit: ServiceBehaviour = {
  options: / ((-f ?|--use-file[= ])\S+|-[DPn]+\b|--(log-detail|vrrp))/g,
  exitFailsReload: true,
  start(world, machine, pid) {
    const parent = parentOf(world, machine, pid);
    const record = machine.processes[pid];
    if (record) record.daemon = { kind: 'keepalived', role: 'main' };
    parent.log(`Starting ${versionOf(machine)}`);
    parent.log(`Running on Linux ${machine.kernel}`);
    parent.log(`Command line: ${parent.command.replace(/\S+/g, "'$&'")}`);
    const config = read(parent);
    for (const path of [PID_FILE, VRRP_PID_FILE])
      if (exists(machine, path)) parent.log(`Remove a zombie pid file ${path}`);
    if (config)
      parent.log('NOTICE: setting config option max_auto_priority should result in better keepalived performance');
    if (config && isEmpty(config)) {
      // It never reports that it is ready, so the start times out.
      parent.log('Warning - keepalived has no configuration to run');
      return { kind: 'asynchronous' };
    }
    if (!config || !startChild(parent, config)) return { kind: 'failed', status: CONFIG_ERROR, after: READY_MS };
    parent.log('Startup complete');
    return { kind: 'starting', readyAfter: READY_MS };
  },
  stop(world, machine) {
    const parent = parentOf(world, machine);
    parent.log('Stopping');
    finish(parent, true);
    return STOP_MS;
  },
  ended: (world, machine) => finish(parentOf(world, machine), false),
  childEnded(world, machine, pid) {
    if (pid !== machine.keepalived?.pid) return;
    const parent = parentOf(world, machine);
    parent.log('Restart of VRRP process delayed 0 seconds to limit respawn rate');
    const config = read(parent);
    if (!config || !startChild(parent, config)) exit(world, machine, CONFIG_ERROR);
  },
  executed(world, machine, execution, how) {
    const router = routerOn(world, machine.name);
    if (router) scriptEnded(router, execution, how);
  },
};

export const keepalivedDaemon: DaemonBehaviour = {
  signal(world, machine, pid, signal) {
    if (signal === 'HUP') reload(world, machine);
    else if (signal === 'USR1' || signal === 'USR2')
      noticeNotSimulated(world, machine.name, `keepalived's dump on SIG${signal}`, 'journalctl -u keepalived');
    else if (!['CHLD', 'WINCH', 'PIPE'].includes(signal)) {
      // Both processes outlive the signal by a moment, so that killall finds the second.
      const isOrderly = signal === 'TERM' || signal === 'INT';
      finish(parentOf(world, machine), isOrderly);
      const end = { machine: machine.name, unit: UNIT, pid, status: 0, ...(!isOrderly && { signal }) };
      schedule(world, isOrderly ? STOP_MS : 0, 'unit.process.exit', end, { machine: machine.name });
    }
  },
};
