import { Kernel } from '../../../../kernel/kernel';
import { notSimulated } from '../../../../kernel/support';
import { findGroup } from '../../../../machine/accounts';
import { hypervisorOf } from '../../../../machine/domain';
import { readFileIfThere } from '../../../../machine/files';
import { isActive, machineOf, startUnit } from '../../../../machine/units';
import type { Process } from '../../../../shell/process';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { offerDebianPackages } from '../../../families';
import { awaitDaemon } from '../../../kit/await-daemon';
import { offerPackedSystems } from '../packed-systems';
import { adoptGuests, strays } from './adopt';
import type { Connection } from './connection';
import { LibvirtError } from './errors';
import { NO_SOCKET, reachRemote } from './remote';

declare module '../../../../world/world' {
  interface World {
    /** What libvirtd's test driver holds, once somebody has changed it: a world of its own, in which no time passes. */
    mock?: World;
  }
}

const URI = /^(qemu|test)(?:\+(ssh|unix|tcp|tls|libssh2?))?:\/\/([^/]*)(\/[^?]*)(\?.*)?/;

interface Store {
  readonly world: World;
  transact<R>(change: (world: World) => R): R;
}

/** Without a setting, only root reaches the system's guests. Any other user gets an instance of their own. */
function defaultUri({ machine, env, credentials }: Process): string {
  const isSystem = credentials.uid === 0;
  const config = readFileIfThere(machine, `${isSystem ? '/etc' : `${credentials.home}/.config`}/libvirt/libvirt.conf`);
  const configured = /^uri_default *= *"(.*)"/m.exec(config ?? '')?.[1];
  return env.LIBVIRT_DEFAULT_URI || configured || (isSystem ? 'qemu:///system' : 'qemu:///session');
}

/** Opens `qemu:///system`, the same through ssh, a user's session, or the test driver. Throws LibvirtError. */
export async function connect(process: Process, wanted?: string, readOnly = false): Promise<Connection> {
  const uri = wanted || defaultUri(process);
  if (uri === 'qemu:///session' && process.credentials.uid !== 0) return userSession(process, uri);

  if (!uri.includes(':'))
    throw new LibvirtError(`no connection driver available for URI '${uri}' does not include a driver name`);
  const [, driver, transport, authority, path, query = ''] = URI.exec(uri) ?? [];
  const isMock = driver === 'test';
  if (!driver || (transport && !authority !== (transport === 'unix')) || (isMock && path !== '/default'))
    throw new LibvirtError(`no connection driver available for ${uri}`);
  if (!isMock && path !== '/system')
    throw new LibvirtError(`internal error: unexpected qemu URI path '${path}', try qemu:///system`);

  const remote = authority ? await reachRemote(process, transport ?? 'tls', authority, query, readOnly) : undefined;
  if (!remote && (transport || !isMock)) {
    await wakeDaemon(process);
    authorize(process, readOnly);
  }
  const host = machineOf(process.world, remote?.machine ?? process.machineName);
  if (!isMock && host.kind === 'hypervisor') return directly(process, uri, readOnly);
  if (!isMock)
    return Object.assign(over(process, await nodeStore(process, host.name), uri, readOnly), { isMock, remote });

  const fresh = (await import('./mock')).mockWorld(process.world, process.machine);
  return over(process, transport ? daemonsMock(process, fresh) : new Kernel(fresh, {}), uri, readOnly);
}

/** The world's hypervisor, for who needn't ask libvirtd. */
export async function directly(process: Process, uri = '', readOnly = false): Promise<Connection> {
  await offerPackedSystems(process.world);
  if (strays(process.world).length > 0) process.transact(adoptGuests);
  return over(process, process, uri, readOnly);
}

function over(process: Process, store: Store, uri: string, readOnly: boolean): Connection {
  return {
    process,
    uri,
    readOnly,
    isMock: store !== process,
    get world() {
      return store.world;
    },
    get host() {
      return hypervisorOf(store.world) as Machine;
    },
    transact(change) {
      if (readOnly) throw new LibvirtError('operation forbidden: read only access prevents changes');
      return store.transact((world) => change(world, hypervisorOf(world) as Machine));
    },
  };
}

/** A user's own instance has no guests, networks or pools. */
async function userSession(process: Process, uri: string): Promise<Connection> {
  const store: Store = {
    world: (await import('./mock')).emptyHost(process.world, process.machine),
    transact() {
      throw new LibvirtError(notSimulated(`changing ${uri}`, 'virsh -c qemu:///system'));
    },
  };
  return { ...over(process, store, uri, false), isMock: false };
}

function daemonsMock(process: Process, fresh: World): Store {
  return {
    get world() {
      return { ...(process.world.mock ?? fresh), now: process.world.now };
    },
    transact(change) {
      const kernel = new Kernel(this.world, {});
      const result = kernel.transact(change);
      process.transact((world) => {
        world.mock = { ...kernel.world, queue: [], history: [] };
      });
      return result;
    },
  };
}

async function nodeStore(process: Process, name: string): Promise<Store> {
  await offerDebianPackages();
  const { changeLibvirt, viewOf } = await import('../node/view');
  return {
    get world() {
      return viewOf(process.world, machineOf(process.world, name));
    },
    transact: (change) =>
      process.transact((world) => {
        const node = machineOf(world, name);
        if (!isActive(node, 'libvirtd.service'))
          throw new LibvirtError('End of file while reading data: Input/output error');
        return changeLibvirt(world, node, change);
      }),
  };
}

function authorize({ machine, credentials }: Process, readOnly: boolean): void {
  if (credentials.uid === 0 || readOnly || credentials.groups.includes(findGroup(machine, 'libvirt')?.gid ?? -1))
    return;
  throw new LibvirtError(
    "authentication unavailable: no polkit agent available to authenticate action 'org.libvirt.unix.manage'",
  );
}

/** systemd starts libvirtd for the first who comes to its socket. */
async function wakeDaemon(process: Process): Promise<void> {
  const runs = (world: World) => isActive(machineOf(world, process.machineName), 'libvirtd.service') || undefined;
  const host = process.machine;
  if (runs(process.world)) return awaitDaemon(process, host.units['libvirtd.service']?.mainPid);
  if (!isActive(host, 'libvirtd.socket')) throw new LibvirtError(NO_SOCKET);
  process.transact((world) => void startUnit(world, host.name, 'libvirtd.service'));
  if (!(await process.until(runs, 5000))) throw new LibvirtError(NO_SOCKET);
}
