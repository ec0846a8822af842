import { guestState } from '../agents/facts/virtual-domain';
import { guestsRunningTwice } from '../faults/watchers/guests';
import { failedTracks } from '../servers/keepalived/tracks';
import { copiesOn } from '../servers/postgresql/copies';
import { lsnText } from '../servers/postgresql/lsn';
import type { Postmaster } from '../servers/postgresql/postmaster';
import { stallsCommits } from '../servers/postgresql/stall';
import { historyOf } from '../servers/postgresql/timelines';
import { commitsOutside } from '../servers/postgresql/wal';
import { serversOn } from '../servers/sql/server';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { CopyView, GuestView, RolesView, RouterView } from './role-view';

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

function routersOn({ queue }: World, { name: machine, keepalived, power }: Machine): RouterView[] {
  if (!keepalived || power !== 'running') return [];
  const unheard = queue.flatMap((event) =>
    event.type === 'vrrp.master-down' && event.machine === machine
      ? (event.payload as { instance: string }).instance
      : [],
  );
  return keepalived.instances.map((instance) => {
    const { name, config, state, priority, awaitsGroup } = instance;
    return {
      machine,
      address:
        config.addresses
          .map(({ address }) => address)
          .sort()
          .join(', ') || name,
      state,
      priority,
      hearsMaster: state === 'BACKUP' && !awaitsGroup && !unheard.includes(name),
      ...(state === 'FAULT' && { failedTrack: failedTracks({ daemon: keepalived }, instance)[0]?.name }),
    };
  });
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
  return {
    copies: copiesIn(machines),
    routers: machines.flatMap((machine) => routersOn(world, machine)),
    guests: guestsIn(world),
    stalled: machines.flatMap(stalledOn),
  };
}
