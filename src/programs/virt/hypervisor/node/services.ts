import { entryOf } from '../../../../kernel/records';
import type { DaemonBehaviour } from '../../../../machine/daemon';
import { machineOf } from '../../../../machine/units';
import { guestClient } from '../../../../servers/clients/guest';
import type { Services } from '../../../kit/family';
import { respond } from './guest-http';
import { step } from './guest-os';
import { autostart, forgetRunning } from './libvirtd';
import { watchMigration } from './migration-job';
import { QEMU, updatePorts } from './ports';
import { stopDomain } from './view';

const daemon: DaemonBehaviour = {
  signal(world, node, pid, signal) {
    const qemu = Object.values(node.qemu ?? {}).find((each) => each.pid === pid);
    const process = node.processes[pid];
    if (!qemu || !process) return;

    if (['TERM', 'INT', 'HUP'].includes(signal)) stopDomain(world, node, qemu.name, 'shutdown');
    else if (['KILL', 'QUIT', 'ABRT', 'SEGV'].includes(signal)) stopDomain(world, node, qemu.name, 'crashed');
    else if (signal === 'STOP' || signal === 'CONT') {
      process.state = signal === 'STOP' ? 'T' : 'S';
      updatePorts(world, node);
    }
  },
};

/** Guests on nodes. */
export const services: Services = {
  daemons: { [QEMU]: daemon },
  responders: { [QEMU]: { respond } },
  clients: [guestClient],
  subsystem: { boot: forgetRunning },
  handlers: {
    'libvirt.started': (world, { machine }) => autostart(world, machineOf(world, machine)),
    'guest.migration': (world, { machine, domain }) => watchMigration(world, machineOf(world, machine), domain),
    'guest.step'(world, { machine, domain }) {
      const node = machineOf(world, machine);
      const qemu = entryOf(node.qemu, domain);
      if (qemu && step({ world, node, qemu })) stopDomain(world, node, domain, 'shutdown');
      else updatePorts(world, node);
    },
  },
};
