/** The NFS mounts and iSCSI logins that someone has made outside the cluster. Their own timeouts decide what they ride out. */
import { entryOf } from '../../kernel/records';
import { errorText } from '../../machine/files';
import type { ClientSession, WorldCopy } from '../../network/clients';
import { fileSession, mountAt } from '../../servers/clients/files';
import { devicesOn } from '../../storage/devices';
import { ioFailure, placeOf } from '../../storage/io';
import { mountTable } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { Millis } from '../../world/time';

/** A session that may only watch for errors. */
export type Session = Pick<ClientSession, 'directory' | 'error'> &
  Partial<Pick<ClientSession, 'write' | 'read'>> & {
    /** How long it may wait for its server before it gets an error. Undefined while it isn't waiting, or waits for ever. */
    patience?(): Millis | undefined;
  };

export function ownSessions(copy: WorldCopy, machine: Machine, address: string): Session[] {
  const shares = mountTable(machine).filter(({ target }) => mountAt(machine, target)?.volume.nfs?.address === address);
  const isLoggedIn = machine.iscsi?.sessions.some(({ portal }) => portal.address === address);
  return [
    ...shares.map(({ target }) => shareSession(copy, machine.name, target)),
    ...(isLoggedIn ? [loginSession(copy, machine.name, address)] : []),
  ];
}

function shareSession(copy: WorldCopy, client: string, target: string): Session {
  const files = fileSession(copy, target);
  const volume = () => mountAt(entryOf(copy.world.machines, client) as Machine, target)?.volume;
  return {
    directory: `${client}:${target}`,
    write: (key) => files.write(key, client),
    read: () => files.read(client),
    error: () => (volume()?.failure === 'ESTALE' ? errorText.ESTALE : undefined),
    patience() {
      const nfs = volume()?.nfs;
      return nfs?.isSoft && nfs.holds === 'lookup' ? nfs.patience : undefined;
    },
  };
}

/** What programs use of a disk: the disk itself, or the multipath maps, partitions and volumes on it. */
function topsOf(machine: Machine, device: string): string[] {
  const above = devicesOn(machine, device);
  return above.length > 0 ? above.flatMap(({ name }) => topsOf(machine, name)) : [device];
}

/** It keeps a request outstanding on each disk. The data is left to the judge's own initiator, which uses the same LUNs. */
function loginSession(copy: WorldCopy, client: string, address: string): Session {
  return {
    directory: `${client}: iSCSI ${address}`,
    error() {
      const { world } = copy;
      const machine = entryOf(world.machines, client) as Machine;
      const sessions = machine.power === 'running' ? (machine.iscsi?.sessions ?? []) : [];
      const devices = sessions
        .flatMap(({ portal, disks }) => (portal.address === address ? disks : []))
        .flatMap(({ device }) => topsOf(machine, device));
      const fails = (device: string) => ioFailure(placeOf(world, machine, device), 'read') === 'EIO';
      return devices.some(fails) ? errorText.EIO : undefined;
    },
  };
}
