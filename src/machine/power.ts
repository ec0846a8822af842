import {
  cancelEvent,
  cancelMachineEvents,
  type EventHandlers,
  insertEvent,
  pendingEvents,
  schedule,
} from '../kernel/events';
import { record } from '../kernel/history';
import { plain, withoutDrafts } from '../kernel/plain';
import { randomHex } from '../kernel/random';
import { entryOf } from '../kernel/records';
import { requestLease } from '../network/dhcp';
import { addAddress, resetNetwork, setLink } from '../network/links';
import { hasMains } from '../network/rack';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { profileOf } from './distribution/profile';
import { beginDomain, endDomain, removeIfTransient, stopNetwork } from './domain';
import { lookup, readFileIfThere, removeDirectory } from './files';
import { mountKernelTrees } from './image/kernelfs';
import { systemMounts } from './image/system-disk';
import { checkLoadLater, restartLoad } from './load-average';
import { kernelLog, logTo } from './log';
import { disableBondPort } from './masters';
import { isNodeView } from './node-view';
import { subsystems } from './subsystem';
import { enqueue } from './systemd/jobs';
import { addProcess } from './systemd/processes';
import { ensureState, isUp, realUnitName, setActive, statusName } from './systemd/state';
import { machineOf, settle } from './units';
import { feedWatchdog, watchdogAction, watchdogTimeLeft } from './watchdog';

declare module '../kernel/events' {
  interface EventMap {
    /** The firmware and the kernel have finished booting, and systemd starts. */
    'machine.boot': { machine: string };
    /** The hypervisor has finished restoring a guest's saved memory. */
    'machine.loaded': { machine: string };
    /** A shutdown or reset has finished, so the machine powers off or boots again. */
    'machine.halted': { machine: string };
    /** The time of a scheduled shutdown has come. */
    'machine.shutdown.due': { machine: string; kind: 'reboot' | 'poweroff' | 'halt' };
    /** Checks during a shutdown whether any units are still stopping. */
    'machine.shutdown.check': { machine: string };
  }
}

/** Ms from the last unit stopping until the machine powers off. */
const HALT_MS = 400;
/** Ms from a reset until the firmware starts. */
const RESET_MS = 300;
/** Ms that a container's supervisor waits before booting it again. */
const CONTAINER_REBOOT_MS = 2000;

/** Switches a machine on. Nothing happens when it is on, or has no power. */
export function powerOn(world: World, name: string): void {
  const machine = machineOf(world, name);
  if ((machine.power !== 'off' && machine.power !== 'crashed') || !hasMains(world, name)) return;
  if (machine.power === 'crashed') clearRuntimeState(world, machine);
  machine.power = 'booting';
  beginDomain(world, machine);
  record(world, 'power.on', name, {});
  schedule(world, machine.bootMs, 'machine.boot', { machine: name }, { machine: name, key: `boot:${name}` });
}

/** Cuts a machine's power at once. Everything not written to disk is lost. */
export function powerOff(world: World, name: string): void {
  // Cancel any pending boot, so that a machine in the middle of a reboot stays off.
  cancelEvent(world, `boot:${name}`);
  cutPower(world, machineOf(world, name), 'off', 'plug');
}

/** Switches a machine off whose memory is saved or about to be replaced, so that no write counts as lost. */
export function powerOffKeepingWrites(world: World, name: string): void {
  delete machineOf(world, name).unsynced;
  powerOff(world, name);
}

/** Hard-resets a machine, as its reset button does. */
export function reset(world: World, name: string): void {
  const machine = machineOf(world, name);
  if (machine.power === 'off') return;
  cutPower(world, machine, 'off', 'reset');
  schedule(world, RESET_MS, 'machine.halted', { machine: name }, { machine: name, key: `boot:${name}` });
}

/** Causes a kernel panic. The machine stays powered on but stops responding. */
export function crash(world: World, name: string): void {
  const machine = machineOf(world, name);
  if (machine.power === 'off' || machine.power === 'crashed') return;
  kernelLog(world, name, 'Kernel panic - not syncing: sysrq triggered crash', 0);
  const patience = Number(readFileIfThere(machine, '/proc/sys/kernel/panic')?.trim() ?? 0);
  const before = plain(machine);
  const watchdog = machine.sbd?.usesSoftdog ? undefined : watchdogTimeLeft(world, machine);
  cutPower(world, machine, 'crashed', 'crash');
  if (watchdog !== undefined) feedWatchdog(world, machine, watchdog);
  // A non-zero `kernel.panic` reboots the machine after that many seconds, or at once if it is negative.
  if (patience !== 0 && Number.isFinite(patience)) {
    const wait = Math.round(Math.max(0, patience) * 1000) + RESET_MS;
    schedule(world, wait, 'machine.halted', { machine: name }, { machine: name, key: `boot:${name}` });
  }
  for (const each of subsystems) each.crashed?.(world, machine, before);
}

function cutPower(world: World, machine: Machine, power: 'off' | 'crashed', how: string): void {
  if (machine.power === 'off' && power === 'off') {
    // The machine was in the middle of a reset, so only its libvirt domain remains to be ended.
    if (machine.domainId !== undefined) endDomain(world, machine, 'destroyed');
    return;
  }
  for (const each of subsystems) each.powerCut?.(world, machine);
  clearRuntimeState(world, machine);
  machine.power = power;
  if (power === 'off' && how === 'plug') endDomain(world, machine, 'destroyed');
  record(world, power === 'off' ? 'power.off' : 'power.crash', machine.name, { how });
}

/** Stops all guests and virtual networks when their hypervisor goes down. */
function stopGuests(world: World, host: Machine): void {
  for (const { name, kind } of Object.values(world.machines)) if (kind === 'guest') powerOff(world, name);
  for (const network of Object.values(world.networks)) stopNetwork(world, network);
  host.taps = 0;
}

/** Clears all of a machine's state that lives in memory. */
function clearRuntimeState(world: World, machine: Machine): void {
  cancelMachineEvents(world, machine.name);
  if (machine.kind === 'hypervisor') stopGuests(world, machine);
  machine.units = {};
  machine.jobs = [];
  machine.jobResults = {};
  machine.processes = {};
  for (const login of machine.logins) login.until ??= world.now;
  machine.corosync = null;
  machine.pacemaker = null;
  delete machine.fileLocks;
  delete machine.mounts;
  delete machine.volumes;
  delete machine.unsynced;
  delete machine.devices;
  delete machine.sbd;
  delete machine.kdump;
  delete machine.nfsd;
  delete machine.booth;
  delete machine.keepalived;
  delete machine.dlm;
  delete machine.drbd;
  delete machine.qdevice;
  delete machine.qnetd;
  delete machine.lio;
  delete machine.iscsi;
  delete machine.qemu;
  machine.shutdown = null;
  delete machine.frozen;
  delete machine.stalledSince;
  resetNetwork(machine);
}

/** Asks a running machine to shut down cleanly: units stop in order, then power goes or the machine boots again. */
export function requestShutdown(world: World, name: string, kind: 'reboot' | 'poweroff' | 'halt'): void {
  const machine = machineOf(world, name);
  if (isNodeView(world)) world.pressPowerKey(name, kind === 'reboot');
  // A machine without an operating system ignores shutdown requests.
  if (machine.blank) return;
  if (machine.power === 'booting') {
    if (kind === 'reboot') reset(world, name);
    else powerOff(world, name);
    return;
  }
  if (machine.power !== 'running' || machine.shutdown) return;
  machine.shutdown = kind;
  record(world, 'power.shutdown', name, { kind });
  const wording = {
    reboot: 'The system will reboot now!',
    poweroff: 'The system will power off now!',
    halt: 'The system will halt now!',
  };
  logTo(world, machine, { identifier: 'systemd-logind', unit: 'systemd-logind.service', message: wording[kind] });
  machine.jobs = [];
  for (const each of subsystems) each.shutdown?.(world, machine);
  // End the login sessions first, so that they cannot start anything during the shutdown.
  for (const process of Object.values(machine.processes)) if (process.session) delete machine.processes[process.pid];
  for (const unit of Object.keys(machine.units)) enqueue(world, machine, unit, 'stop');
  settle(world, machine);
  machine.power = 'stopping';
  checkShutdown(world, machine);
}

/** Schedules a clean shutdown after a delay, as `shutdown +5` does. */
export function scheduleShutdown(
  world: World,
  name: string,
  kind: 'reboot' | 'poweroff' | 'halt',
  delay: number,
): void {
  schedule(
    world,
    delay,
    'machine.shutdown.due',
    { machine: name, kind },
    { machine: name, key: `shutdown.due:${name}` },
  );
}

/** Cancels a scheduled shutdown, as `shutdown -c` does. */
export function cancelShutdown(world: World, name: string): void {
  cancelEvent(world, `shutdown.due:${name}`);
}

function checkShutdown(world: World, machine: Machine): void {
  if (machine.power !== 'stopping') return;
  const key = `shutdown:${machine.name}`;
  const busy = Object.values(plain(machine.units)).some((state) => state.active === 'deactivating' || isUp(state));
  if (busy && machine.jobs.length > 0) {
    schedule(world, 50, 'machine.shutdown.check', { machine: machine.name }, { machine: machine.name, key });
    return;
  }
  for (const each of subsystems) each.halt?.(world, machine);
  const kind = machine.shutdown ?? 'poweroff';
  const target = statusName(machine, `${kind}.target`);
  logTo(world, machine, { identifier: 'systemd', pid: 1, message: `Reached target ${target}.` });
  logTo(world, machine, { identifier: 'systemd', pid: 1, message: 'Shutting down.' });
  logTo(world, machine, { identifier: 'systemd-journald', message: 'Journal stopped' });
  schedule(world, HALT_MS, 'machine.halted', { machine: machine.name }, { machine: machine.name, key });
}

/** Completes a clean shutdown or a reset, by powering the machine off or booting it again. */
function finishShutdown(world: World, name: string): void {
  const machine = machineOf(world, name);
  const kind = machine.shutdown ?? 'reboot';
  const clean = machine.power === 'stopping';
  if (clean) {
    clearRuntimeState(world, machine);
    machine.power = 'off';
    record(world, 'power.off', name, { how: kind });
    if (kind !== 'reboot') endDomain(world, machine, 'shutdown');
  }
  if (kind !== 'reboot') return;
  if (clean && machine.virtualization === 'container') {
    schedule(world, CONTAINER_REBOOT_MS, 'machine.halted', { machine: name }, { machine: name, key: `boot:${name}` });
  } else powerOn(world, name);
}

/** Finishes booting a machine: sets up the kernel's state and starts systemd's default target. */
function boot(world: World, name: string): void {
  const machine = machineOf(world, name);
  if (machine.blank) {
    if (machine.domain?.hardware.pxe)
      for (const { network, mac } of machine.network.nics) requestLease(world, network, mac, '');
    return;
  }
  if (machine.boot > 0) machine.earlierBootIds = { ...machine.earlierBootIds, [machine.boot]: machine.bootId };
  machine.boot++;
  machine.bootedAt = world.now - machine.bootMs;
  machine.bootId = randomHex(world, 32);
  machine.nextPid = machine.virtualization === 'container' ? 20 : 560;
  machine.hostname = readFileIfThere(machine, '/etc/hostname')?.trim() || 'localhost';
  const kernel = machine.packages['kernel-core'];
  if (kernel) machine.kernel = `${kernel.version}.${kernel.architecture}`;
  remountKernelTrees(world, machine);
  machine.power = 'running';
  record(world, 'power.booted', name, { boot: machine.boot });
  logBoot(world, machine);
  const init = profileOf(machine).systemd.initCommand;
  addProcess(world, machine, { command: init, unit: 'init.scope', ppid: 0, pid: 1 });
  for (const unit of ['-.slice', 'system.slice', 'user.slice', 'init.scope', '-.mount']) {
    ensureState(world, machine, unit);
    setActive(
      world,
      machine,
      unit,
      'active',
      unit.endsWith('.mount') ? 'mounted' : unit.endsWith('.scope') ? 'running' : 'active',
    );
  }
  restartLoad(world, machine);
  if (machine.virtualization === 'container') bringUpInterfaces(world, machine);
  for (const each of subsystems) each.boot?.(world, machine);
  startDefaultTarget(world, machine);
}

function remountKernelTrees(world: World, machine: Machine): void {
  const time = world.epoch + world.now;
  for (const path of ['/dev', '/proc', '/sys', '/run']) {
    if (lookup(machine, path)) removeDirectory(machine, path, { time, recursive: true });
  }
  mountKernelTrees(machine, time);
}

function logBoot(world: World, machine: Machine): void {
  if (machine.virtualization !== 'container') {
    kernelLog(
      world,
      machine.name,
      `Linux version ${machine.kernel} (mockbuild@x86-05.stream.rdu2.redhat.com) #1 SMP PREEMPT_DYNAMIC`,
      5,
    );
    kernelLog(
      world,
      machine.name,
      (readFileIfThere(machine, '/proc/cmdline') ?? '').trim().replace(/^/, 'Command line: '),
    );
    if (machine.virtualization === 'kvm') kernelLog(world, machine.name, 'Hypervisor detected: KVM');
    kernelLog(world, machine.name, `Memory: ${machine.memoryMib * 1000}K/${machine.memoryMib * 1024}K available`);
    for (const nic of machine.network.nics)
      kernelLog(world, machine.name, `virtio_net virtio0 ${nic.name}: renamed from eth`, 6);
    const root = systemMounts(machine)[0]?.device;
    if (root?.signature?.type === 'xfs')
      for (const line of ['Mounting V5 Filesystem', 'Ending clean mount'])
        kernelLog(world, machine.name, `XFS (${root.name}): ${line}`);
  }
  const { version } = profileOf(machine).systemd;
  logTo(world, machine, { identifier: 'systemd', pid: 1, message: `systemd ${version} running in system mode` });
  const place = machine.virtualization === 'none' ? null : machine.virtualization === 'kvm' ? 'kvm' : 'systemd-nspawn';
  if (place) logTo(world, machine, { identifier: 'systemd', pid: 1, message: `Detected virtualization ${place}.` });
  logTo(world, machine, { identifier: 'systemd', pid: 1, message: 'Detected architecture x86-64.' });
  logTo(world, machine, { identifier: 'systemd', pid: 1, message: `Hostname set to <${machine.hostname}>.` });
}

/** Configures a container's static addresses, which the recorded containers got from their host before booting. */
function bringUpInterfaces(world: World, machine: Machine): void {
  const text = readFileIfThere(machine, '/etc/network/interfaces') ?? '';
  for (const match of text.matchAll(/^iface (\S+) inet static\n\s+address (\S+)\/(\d+)/gm)) {
    const [, nic = '', address = '', prefix = '24'] = match;
    if (!machine.network.nics.some((own) => own.name === nic)) continue;
    setLink(world, machine.name, nic, true);
    addAddress(world, machine.name, nic, address, Number(prefix), { origin: 'static' });
  }
}

function startDefaultTarget(world: World, machine: Machine): void {
  const target = realUnitName(machine, 'default.target');
  logTo(world, machine, {
    identifier: 'systemd',
    pid: 1,
    message: `Queued start job for default target ${statusName(machine, target)}.`,
  });
  enqueue(world, machine, target, 'start');
  settle(world, machine);
}

/** Moves a machine's pending events out of the queue and stores them with times relative to now. */
export function freeze(world: World, machine: Machine): void {
  const own = pendingEvents(world).filter((event) => event.machine === machine.name);
  cancelMachineEvents(world, machine.name);
  machine.frozen = own.map((event) => ({ ...event, time: event.time - world.now }));
}

/** Puts a paused machine's stored events back into the event queue. */
export function thaw(world: World, machine: Machine): void {
  const events = machine.frozen ?? [];
  const late = machine.stalledSince === undefined ? 0 : world.now - machine.stalledSince;
  delete machine.frozen;
  delete machine.stalledSince;
  for (const event of events) {
    const time = world.now + Math.max(0, event.time - late);
    insertEvent(world, { ...withoutDrafts(event), time, sequence: world.sequence++ });
  }
}

/** How long a machine must be stalled before its kernel logs a soft lockup. */
const SOFT_LOCKUP_MS = 22_000;

/**
 * Suspends all processes of a machine while its clock keeps running, as under CPU starvation or hung storage. On
 * resuming, all timers that expired in the meantime fire at once.
 */
export function stall(world: World, name: string): void {
  const machine = machineOf(world, name);
  if (machine.power === 'running') pause(world, name);
  if (machine.power === 'paused') machine.stalledSince ??= world.now;
}

/** Pauses a running machine, as `virsh suspend` does. */
export function pause(world: World, name: string): void {
  const machine = machineOf(world, name);
  if (machine.power === 'off' || machine.power === 'crashed' || machine.power === 'paused') return;
  freeze(world, machine);
  machine.power = 'paused';
  record(world, 'power.paused', name, {});
}

/** Resumes a paused machine. */
export function resume(world: World, name: string): void {
  const machine = machineOf(world, name);
  if (machine.power !== 'paused') return;
  const stalled = machine.stalledSince === undefined ? 0 : world.now - machine.stalledSince;
  const isInFirmware = machine.blank || machine.frozen?.some(({ type }) => type === 'machine.boot');
  machine.power = isInFirmware ? 'booting' : machine.shutdown ? 'stopping' : 'running';
  thaw(world, machine);
  if (machine.load !== undefined) checkLoadLater(world, machine);
  if (stalled >= SOFT_LOCKUP_MS) {
    const text = `watchdog: BUG: soft lockup - CPU#0 stuck for ${Math.floor(stalled / 1000)}s! [swapper/0:0]`;
    kernelLog(world, name, text, 0);
  }
  record(world, 'power.resumed', name, {});
}

/** Takes the action that the machine's domain gives its watchdog. The other actions leave it running. */
export function expireWatchdog(world: World, name: string): void {
  const machine = machineOf(world, name);
  const action = watchdogAction(machine);
  if (action === 'reset') reset(world, name);
  else if (action === 'poweroff') powerOff(world, name);
  else if (action === 'pause') pause(world, name);
  else if (action === 'shutdown' && machine.power === 'running') requestShutdown(world, name, 'poweroff');
}

/** The SysRq keys used to test fencing. Writing them to /proc/sysrq-trigger works regardless of `kernel.sysrq`. */
const SYSRQ: Readonly<Record<string, typeof crash>> = { b: reset, c: crash, o: powerOff };

export const handlers: EventHandlers = {
  'kernel.told'(world, { machine, path, text }) {
    if (path === '/proc/sysrq-trigger') entryOf(SYSRQ, text.charAt(0))?.(world, machine);
  },
  'watchdog.expired': (world, { machine }) => expireWatchdog(world, machine),
  'bond.link-down': disableBondPort,
  'domain.ended': (world, { machine }) => removeIfTransient(world, machine),
  'machine.boot': (world, { machine }) => boot(world, machine),
  'machine.loaded': (world, { machine }) => resume(world, machine),
  'machine.halted': (world, { machine }) => finishShutdown(world, machine),
  'machine.shutdown.due': (world, { machine, kind }) => requestShutdown(world, machine, kind),
  'machine.shutdown.check': (world, { machine }) => checkShutdown(world, machineOf(world, machine)),
};
