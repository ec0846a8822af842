/** SBD's daemons, watchdogs, disks and messages. */
import { isSuspended, processesOf } from '../machine/process-records';
import { readDisk } from '../programs/cluster/sbd/disk';
import { sbdSettings } from '../programs/cluster/sbd/settings';
import type { Machine } from '../world/machine';
import type { SbdDisk } from '../world/sbd';
import type { World } from '../world/world';
import { sharedDisksOf } from './disks';
import { machineNamed } from './fence-view';
import { usesSbd } from './machine-roles';
import type { MsgwaitView, SbdDaemonState, SbdDiskView, SbdNodeView, SbdView, WatchdogView } from './sbd-view';

/** sbd feeds the watchdog once in each of its rounds. */
const ROUND_MS = 1000;
const MESSAGE_COMMAND = /^\S*\bsbd((?: -d \S+)+) message (\S+) (?:reset|off|crashdump)$/;

const dueAt = ({ queue }: World, key: string) => queue.find((event) => event.key === key)?.time;

function daemonOn(machine: Machine): SbdDaemonState {
  const { sbd, power } = machine;
  if (power === 'crashed') return 'hanging';
  if (!sbd) return 'stopped';
  if (power === 'paused' || isSuspended(machine, sbd.pid)) return 'hanging';

  // After a hang, `starvingSince` stays until the next round, although nothing is wrong any more.
  return sbd.starvingSince !== undefined && Object.keys(sbd.troubled).length > 0 ? 'withholding' : 'feeding';
}

/** A crash takes the daemon's state with it, but leaves its watchdog armed. */
function timeoutOf(machine: Machine, headers: readonly SbdDisk[]): number {
  if (machine.sbd) return machine.sbd.watchdogMs;

  const { disks, watchdogMs } = sbdSettings(machine);
  return disks.length > 0 && headers[0] ? 1000 * headers[0].timeouts.watchdog : watchdogMs;
}

function watchdogOn(world: World, machine: Machine, headers: readonly SbdDisk[]): WatchdogView | undefined {
  const { name, sbd } = machine;
  const expiry = dueAt(world, `watchdog:${name}`);
  if (expiry !== undefined) return { timeoutMs: timeoutOf(machine, headers), until: expiry };
  if (!sbd || sbd.withoutWatchdog) return undefined;

  const { watchdogMs: timeoutMs, starvingSince = 0 } = sbd;
  const daemon = daemonOn(machine);
  if (daemon === 'withholding') return { timeoutMs, until: starvingSince + timeoutMs };

  const round = dueAt(world, `sbd:${name}`);
  return daemon === 'feeding' && round !== undefined ? { timeoutMs, fedAt: round % ROUND_MS } : { timeoutMs };
}

function nodeOf(world: World, machine: Machine, headers: readonly SbdDisk[]): SbdNodeView {
  const { name, sbd } = machine;
  const watchdog = watchdogOn(world, machine, headers);
  const last = sbd
    ? undefined
    : world.history.findLast(
        (entry) => entry.machine === name && ['power.off', 'power.crash', 'quorum.gained'].includes(entry.kind),
      );
  const reset = last?.kind === 'power.off' && last.facts.how === 'reset' ? last : undefined;
  const boot =
    reset &&
    world.history.find((entry) => entry.id > reset.id && entry.machine === name && entry.kind === 'power.booted');

  return {
    machine: name,
    daemon: daemonOn(machine),
    ...(watchdog && { watchdog }),
    ...(reset && { resetAt: reset.time }),
    ...(boot && { bootedAt: boot.time }),
  };
}

function readersOf(world: World, machines: readonly Machine[], { uuid }: SbdDisk): SbdDiskView['readers'] {
  return machines.flatMap((machine): SbdDiskView['readers'] => {
    const { name, sbd } = machine;
    if (!sbd) return sbdSettings(machine).disks.length > 0 ? [{ machine: name, state: 'idle' }] : [];

    const headers = sbd.disks.map((path) => readDisk(world, machine, path));
    if (headers.some((header) => header?.uuid === uuid)) return [{ machine: name, state: 'up' }];
    return headers.includes(undefined) ? [{ machine: name, state: 'lost' }] : [];
  });
}

/** `sbd message` writes at once, and then sleeps for msgwait. */
function msgwaitsOn(world: World, machine: Machine): MsgwaitView[] {
  return processesOf(machine).flatMap(({ command, startedAt: since }) => {
    const [, options, node] = MESSAGE_COMMAND.exec(command) ?? [];
    if (options === undefined || node === undefined) return [];

    const paths = options.split(' -d ').slice(1);
    const seconds = Math.max(0, ...paths.map((path) => readDisk(world, machine, path)?.timeouts.msgwait ?? 0));
    const target = machineNamed(world, node);
    return seconds > 0 ? { machine: machine.name, target, since, until: since + 1000 * seconds } : [];
  });
}

/** Undefined unless SBD is enabled somewhere. */
export function sbdOf(world: World): SbdView | undefined {
  const machines = Object.values(world.machines).filter(usesSbd);
  if (machines.length === 0) return undefined;

  const found = sharedDisksOf(world).flatMap(({ id, extents }) =>
    extents.flatMap(({ content }) => (content.kind === 'sbd' ? { id, header: content } : [])).slice(0, 1),
  );
  const headers = found.map(({ header }) => header);
  const disks = found.map(({ id, header }) => ({
    id,
    readers: readersOf(world, machines, header),
    slots: header.slots.map(({ node, message }) => ({
      node,
      machine: machineNamed(world, node),
      message: message === 'clear' ? null : message,
    })),
  }));

  return {
    nodes: machines.map((machine) => nodeOf(world, machine, headers)),
    disks: disks.filter(({ readers }) => readers.length > 0),
    msgwaits: machines.flatMap((machine) => msgwaitsOn(world, machine)),
  };
}
