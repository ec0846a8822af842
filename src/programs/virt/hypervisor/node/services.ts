import { entryOf } from '../../../../kernel/records';
import type { DaemonBehaviour } from '../../../../machine/daemon';
import { machineOf } from '../../../../machine/units';
import { guestClient } from '../../../../servers/clients/guest';
import type { Services } from '../../../kit/family';
import { respond } from './guest-http';
import { step } from './guest-os';
import { autostart, forgetRunning } from './libvirtd';
import { cancelMigration, watchMigration } from './migration-job';
import { QEMU, updatePorts } from './ports';
import { stopDomain } from './view';

const daemon: DaemonBehaviour = {
  signal(world, node, pid, signal) {
    const qemu = Object.values(node.qemu ?? {}).find((each) => each.pid === pid);
    if (!qemu) return;

    if (['TERM', 'INT', 'HUP'].includes(signal)) stopDomain(world, node, qemu.name, 'shutdown');
    else if (['KILL', 'QUIT', 'ABRT', 'SEGV'].includes(signal)) stopDomain(world, node, qemu.name, 'crashed');
  },
  suspended: updatePorts,
};

/** Guests on nodes. */
export const services: Services = {
  daemons: { [QEMU]: daemon },
  responders: { [QEMU]: { respond } },
  clients: [guestClient],
  subsystem: { boot: forgetRunning },
  handlers: {
    'libvirt.started'(world, { machine }) {
      const node = machineOf(world, machine);
      // A migration's connection has ended with the previous daemon.
      for (const domain of Object.keys(node.qemu ?? {})) cancelMigration(world, node, domain);
      autostart(world, node);
    },
    'guest.migration': (world, { machine, domain }) => watchMigration(world, machineOf(world, machine), domain),
    'guest.step'(world, { machine, domain }) {
      const node = machineOf(world, machine);
      const qemu = entryOf(node.qemu, domain);
      if (qemu && step({ world, node, qemu })) stopDomain(world, node, domain, 'shutdown');
      else updatePorts(world, node);
    },
  },
};
