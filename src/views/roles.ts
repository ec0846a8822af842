import { guestState } from '../agents/facts/virtual-domain';
import { guestsRunningTwice } from '../faults/watchers/guests';
import { copiesOn } from '../servers/postgresql/copies';
import { lsnText } from '../servers/postgresql/lsn';
import type { Postmaster } from '../servers/postgresql/postmaster';
import { stallsCommits } from '../servers/postgresql/stall';
import { historyOf } from '../servers/postgresql/timelines';
import { commitsOutside } from '../servers/postgresql/wal';
import { serversOn } from '../servers/sql/server';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { proxiesIn } from './proxies';
import type { CopyView, GuestView, RolesView } from './role-view';
import { routersOn } from './routers';
import { sbdOf } from './sbd';

/** A database that exists only once has no roles to tell apart. */
function copiesIn(machines: readonly Machine[]): CopyView[] {
  const all = machines.flatMap((machine) =>
    copiesOn(machine).map((copy) => ({ ...copy, machine: machine.name, directory: { machine, root: copy.datadir } })),
  );
  return all.flatMap(({ machine, system, role, isRunning, upstream, position, timeline, directory }) => {
    const same = all.filter((copy) => copy.system === system);
    if (same.length < 2) return [];
    // A standby notices only after a timeout that its server is gone.
    const source = same.find((copy) => copy.machine === upstream && copy.isRunning);
    const isSync = source?.standbys.some((standby) => standby.machine === machine && standby.isSync) ?? false;
    const successor = same.find((copy) => copy.isRunning && copy.role === 'primary' && copy.timeline > timeline);
    const commits =
      successor && commitsOutside(directory, timeline, historyOf(successor.directory, successor.timeline));
    return {
      machine,
      system,
      role,
      isRunning,
      isSync,
      upstream: source?.machine,
      lsn: lsnText(position),
      timeline,
      ...(successor && commits ? { stranded: { commits, missingOn: successor.machine } } : {}),
    };
  });
}

function stalledOn(machine: Machine): RolesView['stalled'] {
  const servers = machine.power === 'running' ? serversOn<Postmaster>(machine, 'postgres') : [];
  return servers.filter(stallsCommits).map(({ port }) => ({ machine: machine.name, port }));
}

function guestsIn(world: World): GuestView[] {
  const duplicates = guestsRunningTwice(world).map(({ domain }) => domain);
  return Object.values(world.machines).flatMap(({ name: machine, power, qemu = {} }) =>
    Object.values(power === 'crashed' ? {} : qemu).map(
      (guest): GuestView => ({
        machine,
        name: guest.name,
        state: guest.migration?.role === 'destination' ? 'arriving' : power === 'paused' ? 'paused' : guestState(guest),
        disk: guest.disks[0]?.source,
        isDuplicate: duplicates.includes(guest.name),
      }),
    ),
  );
}

/** Reads the roles from the servers themselves, so they are there without a cluster too. */
export function serverRolesOf(world: World): RolesView {
  const machines = Object.values(world.machines);
  const sbd = sbdOf(world);
  return {
    copies: copiesIn(machines),
    routers: machines.flatMap((machine) => routersOn(world, machine)),
    proxies: proxiesIn(world),
    guests: guestsIn(world),
    stalled: machines.flatMap(stalledOn),
    ...(sbd && { sbd }),
  };
}
