import { entryOf } from '../../../kernel/records';
import { gfs2 } from '../../../storage/gfs2';
import type { Services } from '../../kit/family';
import { daemon, loseCorosync, NAME, service, UNIT } from './daemon';
import { fenceFailed, isNode, lose, reviewRing } from './peers';

export const services: Services = {
  units: { [UNIT]: service },
  daemons: { [NAME]: daemon },
  filesystems: { gfs2 },
  handlers: {
    'corosync.announce'(world, { machine: name, change }) {
      const machine = entryOf(world.machines, name);
      if (!machine?.dlm?.daemon) return;
      if (change.kind === 'ended') loseCorosync(world, machine);
      else if (change.kind !== 'leaving') reviewRing(world, machine);
      else {
        // A daemon without lockspaces goes along with its corosync.
        const leaver = entryOf(world.machines, machine.dlm.daemon.peers[change.nodeId]?.machine ?? '');
        if (isNode(machine) && leaver?.dlm?.lockspaces.length === 0) lose(world, machine, change.nodeId, true);
      }
    },
    'fencer.notice': (world, { machine }) => reviewRing(world, entryOf(world.machines, machine)),
    'dlm.orphaned'(world, { machine, pid }) {
      delete entryOf(world.machines, machine)?.processes[pid];
    },
    'dlm.fence'(world, { machine: name }) {
      const machine = entryOf(world.machines, name);
      if (isNode(machine)) fenceFailed(world, machine);
    },
  },
};
