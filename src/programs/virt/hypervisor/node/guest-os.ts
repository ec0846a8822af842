/** The boot and shutdown of a guest on a node. It runs no programs: the files in its image decide what it does. */
import { schedule } from '../../../../kernel/events';
import { record } from '../../../../kernel/history';
import { plain } from '../../../../kernel/plain';
import { randomHex } from '../../../../kernel/random';
import { entryOf } from '../../../../kernel/records';
import { enablementOf } from '../../../../machine/enablement';
import { readFileIfThere } from '../../../../machine/files';
import { powerKeyAction } from '../../../../machine/power-key';
import { diskFailure, machineWith, systemOn } from '../../../../storage/guest-disk';
import type { System } from '../../../../world/image';
import type { Machine } from '../../../../world/machine';
import type { GuestOs } from '../../../../world/qemu';
import type { World } from '../../../../world/world';
import { childNamed } from '../../../../xml/walk';
import { imageAt } from '../images';
import { childrenNamed } from '../libvirt/definition';
import { definitionOf } from '../libvirt/domain-xml';
import { acquireAddresses, openPortsOf } from './guest-network';
import { appendLog, CORRUPTION, fail, flush, type Guest, systemDisk } from './guest-writes';

declare module '../../../../kernel/events' {
  interface EventMap {
    /** A guest on a node finishes its boot or shutdown, or writes its cache back. */
    'guest.step': { machine: string; domain: string };
  }
}

const STEP_MS: Partial<Record<GuestOs['state'], number>> = {
  booting: 8000,
  running: 5000,
  stopping: 3000,
  rebooting: 3000,
};

export function newOs(world: World): GuestOs {
  return {
    state: 'booting',
    bootId: randomHex(world, 32),
    bootedAt: world.now,
    addresses: {},
    servesHttp: false,
    console: ['Booting from Hard Disk...'],
  };
}

export function scheduleStep({ world, node: { name: machine }, qemu: { name: domain, os } }: Guest): void {
  const delay = STEP_MS[os.state];
  if (delay) schedule(world, delay, 'guest.step', { machine, domain }, { machine, key: `guest:${machine}:${domain}` });
}

const hostnameOf = (files: Machine) => readFileIfThere(files, '/etc/hostname')?.trim().split('.')[0] || 'localhost';

function syslog(guest: Guest, system: System, message: string): void {
  const [, day, month, , time] = new Date(guest.world.epoch + guest.world.now).toUTCString().split(' ');
  const stamp = `${month} ${day?.replace(/^0/, ' ')} ${time}`;
  appendLog(guest, system, '/var/log/messages', `${stamp} ${hostnameOf(machineWith(system))} ${message}`);
}

function boot(guest: Guest): void {
  const { world, node, qemu } = guest;
  const { os } = qemu;
  const disk = systemDisk(qemu);
  const system = systemOn(world, node, disk);
  if (!system || imageAt(node, disk)?.format !== qemu.disks[0]?.format) {
    os.state = 'unbootable';
    os.console.push('Boot failed: not a bootable disk', '', 'No bootable device.');
    return;
  }
  if (system.isDamaged || diskFailure(world, node, disk)) {
    fail(qemu, [
      ...(system.isDamaged ? CORRUPTION : []),
      '[FAILED] Failed to mount /sysroot.',
      'Entering emergency mode.',
    ]);
    return;
  }

  const files = machineWith(system);
  const openPorts = openPortsOf(files);
  os.state = 'running';
  os.addresses = acquireAddresses(guest, files, hostnameOf(files));
  os.servesHttp = ['httpd.service', 'apache2.service'].some((unit) => enablementOf(files, unit) === 'enabled');
  if (openPorts) os.openPorts = openPorts;
  os.console.push(`Kernel ${system.kernel} on an x86_64`, '', `${hostnameOf(files)} login:`);
  syslog(guest, system, `kernel: Linux version ${system.kernel}`);
  record(world, 'guest.booted', node.name, { domain: qemu.name });

  // An idle guest writes too. That matters only once its disk is mounted twice, so it has no timer until then.
  for (const other of Object.values(plain(world.machines)))
    for (const copy of Object.values(other.qemu ?? {}))
      if (copy.os.bootId === system.mountedBy) scheduleStep({ world, node: other, qemu: copy });
}

/** Does what the guest's state has made due. Returns whether it has powered itself off. */
export function step(guest: Guest): boolean {
  const { world, node, qemu } = guest;
  const { state } = qemu.os;
  if (qemu.isPaused || !STEP_MS[state]) return false;
  const isStalled = node.power === 'paused' || node.processes[qemu.pid]?.state === 'T';
  if (isStalled || diskFailure(world, node, systemDisk(qemu)) === 'blocked') {
    scheduleStep(guest);
    return false;
  }
  if (state === 'booting') {
    boot(guest);
    return false;
  }

  const system = flush(guest);
  if (state === 'running') return false;
  if (typeof system === 'object') syslog(guest, system, 'systemd[1]: Shutting down.');
  if (state === 'rebooting') {
    qemu.os = newOs(world);
    scheduleStep(guest);
  }
  return state === 'stopping';
}

/** Only a running system hears the key, only through ACPI, and logind may be told to ignore it. */
export function pressPowerKey(guest: Guest, reboots: boolean): void {
  const { world, node, qemu } = guest;
  const domain = entryOf(node.libvirt?.domains, qemu.name);
  const hasAcpi = domain && childrenNamed(childNamed(definitionOf(node, domain), 'features'), 'acpi').length > 0;
  const system = systemOn(world, node, systemDisk(qemu));
  if (qemu.os.state !== 'running' || !hasAcpi || !system) return;

  const action = powerKeyAction(machineWith(system));
  if (action !== 'poweroff' && action !== 'reboot') return;
  qemu.os.state = reboots || action === 'reboot' ? 'rebooting' : 'stopping';
  qemu.os.servesHttp = false;
  scheduleStep(guest);
}
