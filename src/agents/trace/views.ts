/** Views of an agent's inputs that report what it reads of them. They forward everything, so the agent acts as ever. */
import { attachObserver, type Observer } from '../../kernel/observer';
import { entryOf } from '../../kernel/records';
import { connectionsOf, statesOf } from '../../storage/drbd/states';
import type { Machine } from '../../world/machine';
import type { MachineNetwork } from '../../world/network';

interface Hooks {
  /** May give a view of the value instead. */
  read(key: string, value: unknown): unknown;
  list?(): void;
}

function viewOf<T extends object>(real: T, { read, list }: Hooks): T {
  // A proxy of a frozen object could not return views.
  return new Proxy({} as T, {
    get(_, key) {
      const value = Reflect.get(real, key);
      return typeof key === 'string' ? (read(key, value) ?? value) : value;
    },
    set: (_, key, value) => Reflect.set(real, key, value),
    deleteProperty: (_, key) => Reflect.deleteProperty(real, key),
    has: (_, key) => Reflect.has(real, key),
    ownKeys() {
      list?.();
      return Reflect.ownKeys(real);
    },
    getOwnPropertyDescriptor(_, key) {
      const descriptor = Reflect.getOwnPropertyDescriptor(real, key);
      // A lookup by `entryOf` ends here if there is no such entry.
      if (!descriptor && typeof key === 'string') read(key, undefined);
      return descriptor && { ...descriptor, configurable: true };
    },
  });
}

const listed = (items: readonly string[] = []) => items.join(', ') || 'none';

function processesView({ processes }: Machine, observe: Observer): Machine['processes'] {
  let isListed = false;

  return viewOf(processes, {
    list() {
      isListed = true;
      observe('search the process list');
    },
    read(pid) {
      if (isListed || !/^[1-9]\d*$/.test(pid)) return;

      const found = entryOf(processes, pid);
      const state = found?.state === 'T' ? 'frozen' : 'running';
      observe(`process ${pid}`, found ? `${state} (${found.command.split(' ')[0]})` : 'not running');
    },
  });
}

function networkView(network: MachineNetwork, observe: Observer): MachineNetwork {
  return viewOf(network, {
    read(key) {
      if (key === 'nics')
        for (const { name, up, addresses } of network.nics) {
          const held = listed(addresses.map(({ address, prefix }) => `${address}/${prefix}`));
          observe(`interface ${name}`, `${up ? 'up' : 'down'}, addresses ${held}`);
        }

      if (key === 'routes')
        observe(
          'added routes',
          listed(network.routes.map(({ destination, device }) => `${destination} dev ${device}`)),
        );

      if (key === 'sockets')
        observe(
          'listening ports',
          listed([...new Set(network.sockets.map(({ port, protocol }) => `${port}/${protocol}`))]),
        );
    },
  });
}

function unitsView({ units }: Machine, observe: Observer): Machine['units'] {
  return viewOf(units, { read: (name) => observe(`unit ${name}`, entryOf(units, name)?.active ?? 'inactive') });
}

function drbdStates({ drbd = {} }: Machine): string[] {
  return Object.values(drbd).map((resource) => {
    const { role, disk } = statesOf(resource);
    const peers = connectionsOf(resource).map((connection) => statesOf(resource, connection).pdsk);
    return `${resource.name} (${role}, disk ${disk}, peers' disks ${peers.join(' ')})`;
  });
}

/** The state of the kernel and its daemons, by the field of a machine that holds it. */
const SUMMARIES: Readonly<Record<string, readonly [subject: string, finding: (machine: Machine) => string]>> = {
  booth: ['booth daemons', ({ booth }) => listed(booth?.map(({ config }) => config.path))],
  dlm: [
    'dlm_controld',
    ({ dlm }) => `${dlm?.daemon ? 'running' : 'not running'}, ${dlm?.lockspaces.length ?? 0} lockspaces`,
  ],
  drbd: ['DRBD resources', (machine) => listed(drbdStates(machine))],
  iscsi: ['iSCSI sessions', ({ iscsi }) => listed(iscsi?.sessions.map(({ target, state }) => `${target} (${state})`))],
  lio: [
    'iSCSI targets and backstores',
    ({ lio }) => listed(lio && [...lio.targets.map(({ wwn }) => wwn), ...lio.backstores.map(({ id }) => id)]),
  ],
  load: ['load average', ({ load = 0 }) => load.toFixed(2)],
  nfsd: ["the kernel's NFS server", ({ nfsd }) => (nfsd ? 'running' : 'not running')],
};

export function machineView(machine: Machine, observe: Observer): Machine {
  const view = viewOf(machine, {
    read(key) {
      if (key === 'processes') return processesView(machine, observe);
      if (key === 'network') return networkView(machine.network, observe);
      if (key === 'units') return unitsView(machine, observe);

      const summary = entryOf(SUMMARIES, key);
      return summary && observe(summary[0], summary[1](machine));
    },
  });

  attachObserver(view, observe);
  return view;
}

export function parametersView(parameters: Readonly<Record<string, string>>, observe: Observer): typeof parameters {
  return viewOf(parameters, {
    read(name, value) {
      if (typeof value === 'string') observe(`parameter ${name}`, value);
    },
  });
}
