import { loadConfig } from '../../../corosync/problems';
import { cancelEvent, schedule } from '../../../kernel/events';
import { entryOf, setEntry } from '../../../kernel/records';
import { lookup } from '../../../machine/files';
import { crash, powerOff, reset } from '../../../machine/power';
import { isSuspended, processesOf } from '../../../machine/process-records';
import { ALL_OPTIONS, type ServiceBehaviour } from '../../../machine/service';
import { isSoftdog } from '../../../machine/softdog';
import { noticeNotSimulated } from '../../../machine/support-notice';
import { addProcess } from '../../../machine/systemd/processes';
import { machineOf, serviceExited, serviceReady } from '../../../machine/units';
import { disarmWatchdog, feedWatchdog, watchdogTimeLeft } from '../../../machine/watchdog';
import type { Machine } from '../../../world/machine';
import type { SbdState } from '../../../world/sbd';
import type { World } from '../../../world/world';
import type { Services } from '../../kit/family';
import { isReadable, readDisk, slotOf, writeSlot } from './disk';
import { clusterHealth, distrust, type Health, pacemakerHealth } from './health';
import { printError, say, UNIT } from './log';
import { type SbdSettings, sbdSettings } from './settings';

declare module '../../../kernel/events' {
  interface EventMap {
    /** sbd hears its watchers and feeds the watchdog. */
    'sbd.loop': { machine: string };
    /** The time of SBD_DELAY_START is over. */
    'sbd.delayed': { machine: string };
  }
}

const LOOP_MS = 1000;
/** A watcher that has said nothing for so long doesn't count any more: the time for a disk's answer, and a loop. */
const WATCHER_TIMEOUT_MS = 4000;

type Watched = Machine & { sbd: SbdState };

const later = (world: World, machine: string, delay: number) =>
  schedule(world, delay, 'sbd.loop', { machine }, { machine, key: `sbd:${machine}` });

/** A fencing message that a former life of this machine got, where that forbids to start. */
function findMessage(world: World, machine: Machine, { disks, node }: SbdSettings): boolean {
  return disks.some((device) => {
    const disk = readDisk(world, machine, device);
    const message = disk && slotOf(disk, node)?.message;
    return message !== undefined && ['reset', 'off', 'crashdump'].includes(message);
  });
}

/** sbd starts beside corosync, which may not have read its configuration yet. */
function doubtOf(world: World, machine: Watched): string | null {
  const { corosync, sbd } = machine;
  if (corosync) return distrust(corosync.settings, sbd.watchdogMs);
  const loaded = loadConfig(world, machine);
  return loaded.kind === 'problem' ? null : distrust(loaded.settings, sbd.watchdogMs);
}

/** The start goes on once the timeouts fit. Otherwise systemd ends it. */
function awaitTrust(world: World, machine: Watched): void {
  later(world, machine.name, LOOP_MS);
  if (doubtOf(world, machine) !== null) return;
  delete machine.sbd.awaitsTrust;
  serviceReady(world, machine.name, UNIT);
}

/** While sbd feeds the watchdog, no event stands for its countdown. One that has begun goes on. */
function stopFeeding(world: World, machine: Machine): void {
  feedWatchdog(world, machine, watchdogTimeLeft(world, machine) ?? 0);
}

const TITLES = { pcmk: 'Pacemaker', cluster: 'Cluster' };

const watcherCommand = (watcher: string) => `sbd: watcher: ${entryOf(TITLES, watcher) ?? watcher}`;

const isWatcherSuspended = (machine: Machine, watcher: string) =>
  processesOf(machine).some(({ state, command }) => state === 'T' && command === watcherCommand(watcher));

function logSlot(world: World, machine: Machine, device: string, node: string): void {
  const disk = readDisk(world, machine, device);
  const slot = disk && slotOf(disk, node);
  if (slot) say(world, machine, 5, `servant_md: Monitoring slot ${disk.slots.indexOf(slot)} on disk ${device}`, device);
}

/** sbd starts a new watcher for each that ends. */
function logRestart(world: World, machine: Watched, watcher: string, pid: number): void {
  say(world, machine, 4, `cleanup_servant_by_pid: Servant for ${watcher} (pid: ${pid}) has terminated`);
  if (machine.sbd.disks.includes(watcher)) logSlot(world, machine, watcher, machine.sbd.node);
}

/** sbd would try for 120 s, but systemd ends the start before that. */
function awaitDisks(world: World, machine: Machine, disks: readonly string[]) {
  const advice = 'Trying any other configured devices, otherwise retrying every 1s within 120s';
  for (const device of disks.filter((each) => !readDisk(world, machine, each))) {
    if (isReadable(world, machine, device)) {
      say(world, machine, 3, 'valid_header: Header magic does not match.');
      say(world, machine, 3, 'header_get: header on device 3 is not valid.');
    } else say(world, machine, 4, `open_any_device: Failed to open ${device}. ${advice}`);
  }

  noticeNotSimulated(world, machine.name, "sbd's use of a disk that appears while it starts");
  return { kind: 'asynchronous' } as const;
}

/** One disk of two is enough, and otherwise a majority. */
const disksNeeded = (count: number): number => (count > 2 ? Math.floor(count / 2) + 1 : Math.min(count, 1));

function logBeginning(world: World, machine: Machine): void {
  const { watchdog, disks, node } = sbdSettings(machine);
  const text = watchdog === null ? 'main: Watchdog disabled.' : `watchdog_init: Using watchdog device '${watchdog}'`;
  say(world, machine, 5, text);

  for (const device of disks) {
    if (isReadable(world, machine, device)) logSlot(world, machine, device, node);
    else say(world, machine, 4, `open_device: Opening device ${device} failed.`, device);
  }
}

const sbd: ServiceBehaviour = {
  options: ALL_OPTIONS,
  start(world, machine, pid) {
    const settings = sbdSettings(machine);
    const { disks, node, watchdog, watchdogMs, delay, timeoutAction } = settings;
    for (const what of settings.unsimulated) noticeNotSimulated(world, machine.name, what);
    if (settings.refusal !== undefined) {
      printError(world, machine, pid, settings.refusal);
      return { kind: 'failed', status: 1, after: 20 };
    }

    // These failures come once the watchers have reported, and corosync has started by then.
    const fail = (text: string) => {
      say(world, machine, 3, text);
      return { kind: 'failed', status: 1, after: LOOP_MS } as const;
    };
    if (watchdog !== null && lookup(machine, watchdog)?.kind !== 'character')
      return fail(`watchdog_init: Cannot open watchdog device '${watchdog}': No such file or directory (2)`);
    const headers = disks.flatMap((device) => readDisk(world, machine, device) ?? []);
    if (headers.length < disksNeeded(disks.length)) return awaitDisks(world, machine, disks);
    if (settings.cleanOnly && findMessage(world, machine, settings))
      return fail('servant_md: Found fencing message - aborting start-up. Manual intervention required!');
    for (const device of disks) writeSlot(world, machine, device, node);
    const timeouts = headers[0]?.timeouts;
    machine.sbd = {
      pid,
      startedAt: world.now,
      node,
      disks: [...disks],
      watchdogMs: timeouts ? 1000 * timeouts.watchdog : watchdogMs,
      timeoutAction,
      troubled: {},
      ...(watchdog === null && { withoutWatchdog: true }),
      ...(watchdog !== null && isSoftdog(machine, watchdog) && { usesSoftdog: true }),
      ...(!settings.watchesPacemaker && { withoutPacemaker: true }),
    };
    if (watchdog !== null) disarmWatchdog(world, machine);

    const { name } = machine;
    const wait = delay === 'message' ? (timeouts ? 1000 * timeouts.msgwait : 2 * watchdogMs) : delay;
    if (wait > 0)
      schedule(world, wait, 'sbd.delayed', { machine: name }, { machine: name, key: `sbd.delayed:${name}` });
    else logBeginning(world, machine);

    later(world, machine.name, LOOP_MS);
    const doubt = doubtOf(world, machine as Watched);
    if (doubt !== null) say(world, machine, 4, `servant_cluster: ${doubt}`);
    // Without a disk, quorum is all that it has to go by.
    if (doubt !== null && disks.length === 0) {
      machine.sbd.awaitsTrust = true;
      return { kind: 'asynchronous' };
    }
    return { kind: 'starting', readyAfter: 100 + wait };
  },
  stop: () => 50,
  ended(world, machine, how) {
    const { sbd: state } = machine;
    if (!state) return;
    cancelEvent(world, `sbd:${machine.name}`);
    cancelEvent(world, `sbd.delayed:${machine.name}`);
    // Killed, it hasn't told the watchdog that it goes.
    if (how.kind === 'signal') {
      if (!state.withoutWatchdog) stopFeeding(world, machine);
    } else {
      if (!state.withoutWatchdog) disarmWatchdog(world, machine);
      for (const device of state.disks) {
        writeSlot(world, machine, device, state.node);
      }
    }
    delete machine.sbd;
  },
  suspended(world, machine, pid, stopped) {
    if (machine.sbd?.pid !== pid || machine.sbd.withoutWatchdog) return;
    if (stopped) stopFeeding(world, machine);
    else disarmWatchdog(world, machine);
  },
  childEnded(world, machine, pid, command) {
    if (!machine.sbd) return;

    const watcher = [...Object.keys(TITLES), ...machine.sbd.disks].find((each) => watcherCommand(each) === command);
    if (watcher) logRestart(world, machine as Watched, watcher, pid);
    addProcess(world, machine, { command, unit: UNIT, ppid: machine.sbd.pid });
  },
  command: () => 'sbd: inquisitor',
  children: (machine) =>
    !machine.sbd
      ? []
      : [
          ...(sbdSettings(machine).watchesPacemaker ? [watcherCommand('pcmk')] : []),
          watcherCommand('cluster'),
          // The watcher of a missing disk ends at once.
          ...machine.sbd.disks.filter((device) => lookup(machine, device)).map(watcherCommand),
        ],
};

function act(world: World, machine: Watched, action: string): void {
  const { name } = machine;
  if (action === 'off') powerOff(world, name);
  else if (action === 'crashdump') crash(world, name);
  else reset(world, name);
}

/** Does what a message in the machine's slot asks for. False: the daemon, or the machine, is no more. */
function readSlots(world: World, machine: Watched): boolean {
  for (const device of machine.sbd.disks) {
    if (isWatcherSuspended(machine, device)) continue;
    const disk = readDisk(world, machine, device);
    const found = disk && slotOf(disk, machine.sbd.node);
    if (!disk || !found || found.message === 'clear') continue;
    const { message, from } = found;
    say(world, machine, 4, `servant_md: Received command ${message} from ${from} on disk ${device}`);
    if (message === 'test' || message === 'exit') {
      writeSlot(world, machine, device, machine.sbd.node);
      if (message === 'test') continue;
      serviceExited(world, machine.name, UNIT, { kind: 'exited', status: 0 });
      return false;
    }
    act(world, machine, message === 'reset' ? 'reboot' : message);
    return false;
  }
  return true;
}

/** Notes what a watcher says, and gives whether it still counts as content. */
function hear(world: World, machine: Watched, watcher: string, seen: Health): boolean {
  const health = isWatcherSuspended(machine, watcher) ? 'silent' : seen;
  const { troubled } = machine.sbd;
  const since = entryOf(troubled, watcher);
  if (health === 'healthy') {
    if (since === undefined) return true;
    if (world.now - since >= WATCHER_TIMEOUT_MS) {
      if (machine.sbd.disks.includes(watcher)) logSlot(world, machine, watcher, machine.sbd.node);
      say(world, machine, 5, `inquisitor_child: Servant ${watcher} is healthy (age: 0)`);
    }
    delete troubled[watcher];
    return true;
  }
  if (since === undefined) {
    if (health === 'unhealthy') say(world, machine, 4, `inquisitor_child: ${watcher} health check: UNHEALTHY`);
    setEntry(troubled, watcher, health === 'unhealthy' ? world.now - WATCHER_TIMEOUT_MS : world.now);
    return health !== 'unhealthy';
  }
  const age = world.now - since;
  if (age >= WATCHER_TIMEOUT_MS && age < WATCHER_TIMEOUT_MS + LOOP_MS && health === 'silent') {
    if (seen === 'silent' && machine.sbd.disks.includes(watcher)) {
      say(world, machine, 3, 'header_get: Unable to read header from device 4', watcher);
      say(world, machine, 3, `servant_md: No longer found a valid header on ${watcher}`, watcher);
    }
    say(world, machine, 4, `inquisitor_child: Servant ${watcher} is outdated (age: ${Math.round(age / 1000)})`);
  }
  return age < WATCHER_TIMEOUT_MS;
}

/** Warns once when only the cluster's health keeps the machine alive. */
function noteSurvival(world: World, machine: Watched, isOnPacemaker: boolean): void {
  if (isOnPacemaker === !!machine.sbd.survivesOnPacemaker) return;

  if (isOnPacemaker) {
    machine.sbd.survivesOnPacemaker = true;
    say(world, machine, 4, 'inquisitor_child: Majority of devices lost - surviving on pacemaker');
  } else delete machine.sbd.survivesOnPacemaker;
}

function loop(world: World, name: string): void {
  const machine = entryOf(world.machines, name);
  if (!machine?.sbd || (machine.power !== 'running' && machine.power !== 'stopping')) return;
  const watched = machine as Watched;
  if (isSuspended(machine, watched.sbd.pid)) {
    watched.sbd.starvingSince ??= world.now - LOOP_MS;
    later(world, name, LOOP_MS);
    return;
  }
  if (watched.sbd.awaitsTrust) {
    awaitTrust(world, watched);
    return;
  }
  if (!readSlots(world, watched)) return;
  const { disks } = watched.sbd;
  const readable = disks.filter((device) =>
    hear(world, watched, device, isReadable(world, machine, device) ? 'healthy' : 'silent'),
  );
  const pacemaker = watched.sbd.withoutPacemaker
    ? disks.length === 0
    : hear(world, watched, 'pcmk', pacemakerHealth(world, watched));
  const health = clusterHealth(machine);
  const doubt = health === 'unhealthy' && watched.sbd.troubled.cluster === undefined ? doubtOf(world, watched) : null;
  if (doubt !== null) say(world, machine, 4, `servant_cluster: ${doubt}`);
  const cluster = hear(world, watched, 'cluster', health);
  // One of two disks is enough, because a fencing message must reach both.
  const hasEnoughDisks = disks.length > 0 && readable.length * 2 >= disks.length;
  const fed = hasEnoughDisks || (pacemaker && cluster);
  noteSurvival(world, watched, fed && disks.length > 0 && !hasEnoughDisks);
  if (fed) delete watched.sbd.starvingSince;
  else watched.sbd.starvingSince ??= world.now - LOOP_MS;
  const starved = world.now - (watched.sbd.starvingSince ?? world.now);
  if (starved >= watched.sbd.watchdogMs) {
    say(world, watched, 0, `do_exit: Rebooting system: ${watched.sbd.timeoutAction}`);
    act(world, watched, watched.sbd.timeoutAction);
    return;
  }
  if (starved >= 3000 && starved < 3000 + LOOP_MS)
    say(
      world,
      watched,
      4,
      `inquisitor_child: Latency: No liveness for 4s exceeds watchdog warning timeout of 3s (healthy servants: ${readable.length})`,
    );
  later(world, name, LOOP_MS);
}

export const services: Services = {
  units: { [UNIT]: sbd },
  handlers: {
    'sbd.loop': (world, { machine }) => loop(world, machine),
    'sbd.delayed': (world, { machine }) => logBeginning(world, machineOf(world, machine)),
  },
};
