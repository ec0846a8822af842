import { NO_CLUSTER } from '../../analysis/health/state';
import type { Fault } from '../../faults/fault';
import { repairsOf } from '../../faults/standing';
import { entryOf, mapValues } from '../../kernel/records';
import { exists } from '../../machine/files';
import { type Block, blocksOf } from '../../network/blocks';
import { familyLoader } from '../../simulation/families';
import { type Account, NO_ACCOUNTS } from '../../views/account/account-view';
import type { accountsOf } from '../../views/account/accounts';
import type { ClientViews, clientsOf } from '../../views/client-probe';
import { clusterViewOf, isUnclean, nodeState } from '../../views/cluster-state';
import type { FaultView, MachineState, MachineView, NetworkView, NicView } from '../../views/cluster-view';
import type { DiskView } from '../../views/disk-view';
import type { disksOf } from '../../views/disks';
import { fencesOf } from '../../views/fence-view';
import { hardwareOf } from '../../views/hardware';
import { HAPROXY_CONF, rolesOf, usesSbd } from '../../views/machine-roles';
import type { mechanismOf } from '../../views/mechanism';
import { type MechanismView, NO_MECHANISM } from '../../views/mechanism-view';
import type { resourcesOf } from '../../views/resources';
import { NO_ROLES, type RolesView } from '../../views/role-view';
import type { serverRolesOf } from '../../views/roles';
import { type DeclaredService, UNCHECKED } from '../../views/service-check-view';
import { serviceViews } from '../../views/service-views';
import type { storageOf, storageSources } from '../../views/storage/storage';
import { NO_STORAGE, type StorageView } from '../../views/storage/storage-view';
import type { Machine } from '../../world/machine';
import type { Network } from '../../world/network';
import type { World } from '../../world/world';
import type { HealthTrials, TrialHost } from './health-trials';

const NOT_RUNNING: Partial<Record<Machine['power'], MachineState>> = {
  off: 'off',
  booting: 'booting',
  stopping: 'stopping',
  paused: 'paused',
  crashed: 'crashed',
};

const NO_CLIENTS: ClientViews = { clients: [], services: [], serviceCheck: UNCHECKED, health: NO_CLUSTER };
const LOADING: ClientViews = { ...NO_CLIENTS, health: { ...NO_CLUSTER, state: 'checking' } };

const mayHaveRole = (machine: Machine) =>
  machine.keepalived ||
  machine.qemu ||
  usesSbd(machine) ||
  [HAPROXY_CONF, '/var/lib/pgsql', '/var/lib/postgresql'].some((path) => exists(machine, path));

/** Derives the views of machines, resources, disks and networks. Unchanged views keep their identity. */
export class Projector {
  #machines: Record<string, MachineView> = {};
  #machinesFrom: Pick<World, 'machines' | 'rack'> | null = null;
  #resources: ReturnType<typeof resourcesOf> = { resources: {}, hold: null, sites: [] };
  #resourcesFrom: Record<string, MachineView> | null = null;
  /** Loaded on demand, when the first cluster appears. */
  #readResources: typeof resourcesOf | null = null;
  /** Loaded with it. */
  #readClients: typeof clientsOf | null = null;
  #readAccounts: typeof accountsOf | null = null;
  #readMechanism: typeof mechanismOf | null = null;
  #mechanism = NO_MECHANISM;
  #mechanismFrom: Pick<World, 'machines' | 'queue'> | null = null;
  #trials: HealthTrials | null = null;
  /** Loaded on demand, when the first shared disk appears. */
  #readDisks: typeof disksOf | null = null;
  #disks: readonly DiskView[] = [];
  #disksFrom: readonly unknown[] = [];
  /** Loaded with it. */
  #storageReader: { storageOf: typeof storageOf; storageSources: typeof storageSources } | null = null;
  #storage = NO_STORAGE;
  #storageFrom: readonly unknown[] = [];
  /** Loaded on demand, with the first database or keepalived. */
  #readRoles: typeof serverRolesOf | null = null;
  #roles = NO_ROLES;
  #rolesFrom: Pick<World, 'machines' | 'queue'> | null = null;
  #loading = false;
  readonly #host: TrialHost | undefined;
  readonly #changed: () => void;
  #networks: Record<string, NetworkView> = {};
  #networksFrom: World['networks'] | null = null;
  #blocks: readonly Block[] = [];
  #blocksFrom: readonly unknown[] = [];
  #repairs: readonly Fault[] = [];
  #repairsFrom: Pick<World, 'machines' | 'faults' | 'rack'> | null = null;

  /** `changed` is called when the same world now yields a fuller view. Clients and health need a `host`. */
  constructor(changed: () => void, host?: TrialHost) {
    this.#host = host;
    this.#changed = changed;
  }

  machines(world: World): Record<string, MachineView> {
    if (world.machines !== this.#machinesFrom?.machines || world.rack !== this.#machinesFrom.rack) {
      this.#machinesFrom = { machines: world.machines, rack: world.rack };
      const fences = fencesOf(world);
      this.#machines = mapValues(world.machines, (machine) => ({
        ...viewOf(world, machine),
        ...(entryOf(fences, machine.name) && { fence: entryOf(fences, machine.name) }),
      }));
    }
    return this.#machines;
  }

  /** The clusters' resources, and any condition that stops all of them from starting. */
  resources(world: World) {
    const machines = this.machines(world);
    if (machines !== this.#resourcesFrom) {
      if (this.#readResources) {
        this.#resourcesFrom = machines;
        this.#resources = this.#readResources(world, machines);
      } else if (this.#needsJudge(world))
        void this.#load(async () => {
          const [resources, { clientsOf }, { HealthTrials }, { mechanismOf }, { accountsOf }] = await Promise.all([
            import('../../views/resources'),
            import('../../views/client-probe'),
            import('./health-trials'),
            import('../../views/mechanism'),
            import('../../views/account/accounts'),
          ]);
          this.#readResources = resources.resourcesOf;
          this.#readClients = clientsOf;
          this.#readAccounts = accountsOf;
          this.#readMechanism = mechanismOf;
          if (this.#host) this.#trials = new HealthTrials(this.#host, this.#changed);
        });
    }
    return this.#resources;
  }

  mechanism(world: World): MechanismView {
    const { machines, queue } = world;
    if (this.#readMechanism && (machines !== this.#mechanismFrom?.machines || queue !== this.#mechanismFrom.queue)) {
      this.#mechanismFrom = { machines, queue };
      this.#mechanism = this.#readMechanism(world, this.machines(world));
    }
    return this.#mechanism;
  }

  /** `earlier` yields the worlds that led to this one, newest first. */
  clients(world: World, earlier: Iterable<World>, declared?: DeclaredService): ClientViews {
    const trials = this.#trials;
    if (!this.#readClients || !trials) return this.#needsJudge(world) ? LOADING : NO_CLIENTS;
    // The servers and storage drivers of a newly opened world may still be loading.
    const code = familyLoader.missing(world);
    if (code) void this.#load(() => code);
    return code ? LOADING : this.#readClients(world, earlier, (observation) => trials.healthOf(observation), declared);
  }

  accounts(...[world, ...rest]: Parameters<typeof accountsOf>): readonly Account[] {
    return this.#readAccounts && !familyLoader.missing(world) ? this.#readAccounts(world, ...rest) : NO_ACCOUNTS;
  }

  cancelTrials(): void {
    this.#trials?.cancel();
  }

  /** Shared storage can be at risk without a cluster, and keepalived serves clients without one. */
  #needsJudge(world: World): boolean {
    return (
      Object.values(this.machines(world)).some(
        ({ site, drbd, roles }) => site ?? drbd ?? roles?.includes('keepalived'),
      ) || !!world.watch?.standing.length
    );
  }

  roles(world: World): RolesView {
    const { machines, queue } = world;
    if (machines === this.#rolesFrom?.machines && queue === this.#rolesFrom.queue) return this.#roles;
    const isWanted = Object.values(machines).some(mayHaveRole);
    const drivers = isWanted && familyLoader.missing(world);
    if (isWanted && (drivers || !this.#readRoles)) {
      void this.#load(async () => {
        await drivers;
        this.#readRoles = (await import('../../views/roles')).serverRolesOf;
      });
      return NO_ROLES;
    }
    this.#rolesFrom = { machines, queue };
    this.#roles = (isWanted && this.#readRoles?.(world)) || NO_ROLES;
    return this.#roles;
  }

  disks(world: World): readonly DiskView[] {
    const machines = Object.values(world.machines);
    if (!machines.some(({ lio, devices }) => lio || devices)) return [];
    // The storage drivers of a newly opened world may still be loading.
    const drivers = familyLoader.missing(world);
    if (drivers || !this.#readDisks) {
      void this.#load(async () => {
        await drivers;
        const [disks, { storageOf, storageSources }] = await Promise.all([
          import('../../views/disks'),
          import('../../views/storage/storage'),
        ]);
        this.#readDisks = disks.disksOf;
        this.#storageReader = { storageOf, storageSources };
      });
      return [];
    }
    const from = machines.flatMap(({ lio, iscsi, devices, volumes, mounts, qemu, root, kind }) => [
      qemu,
      lio,
      iscsi,
      devices,
      volumes,
      mounts,
      (lio || kind === 'hypervisor') && root,
    ]);
    if (from.length !== this.#disksFrom.length || from.some((part, at) => part !== this.#disksFrom[at]))
      this.#disks = this.#readDisks(world);
    this.#disksFrom = from;
    return this.#disks;
  }

  /** Its code is loaded by `disks`. */
  storage(world: World): StorageView {
    if (!this.#storageReader || familyLoader.missing(world)) return NO_STORAGE;

    const from = this.#storageReader.storageSources(world);
    if (from.length !== this.#storageFrom.length || from.some((part, at) => part !== this.#storageFrom[at]))
      this.#storage = this.#storageReader.storageOf(world);
    this.#storageFrom = from;
    return this.#storage;
  }

  async #load(load: () => Promise<void>): Promise<void> {
    if (this.#loading) return;
    this.#loading = true;
    try {
      await load();
      this.#changed();
    } finally {
      this.#loading = false;
    }
  }

  networks(world: World): Record<string, NetworkView> {
    if (world.networks !== this.#networksFrom) {
      this.#networksFrom = world.networks;
      this.#networks = mapValues(world.networks, networkView);
    }
    return this.#networks;
  }

  faults(world: World): readonly FaultView[] {
    return world.faults;
  }

  blocks(world: World): readonly Block[] {
    const from = [
      world.faults,
      world.networks,
      ...Object.values(world.machines).flatMap(({ network, power }) => [network, power]),
    ];
    if (from.length !== this.#blocksFrom.length || from.some((part, at) => part !== this.#blocksFrom[at]))
      this.#blocks = blocksOf(world);
    this.#blocksFrom = from;
    return this.#blocks;
  }

  repairs(world: World): readonly Fault[] {
    const { machines, faults, rack } = world;
    if (
      machines !== this.#repairsFrom?.machines ||
      faults !== this.#repairsFrom.faults ||
      rack !== this.#repairsFrom.rack
    ) {
      this.#repairsFrom = { machines, faults, rack };
      this.#repairs = repairsOf(world);
    }
    return this.#repairs;
  }
}

function viewOf(world: World, machine: Machine): MachineView {
  const cluster = machine.power === 'running' ? clusterViewOf(world, machine) : null;
  const state = NOT_RUNNING[machine.power] ?? (cluster ? nodeState(machine, cluster) : stateOutsideRing(machine));
  return {
    name: machine.name,
    kind: machine.kind,
    hostname: machine.hostname,
    power: machine.power,
    state: isUnclean(world, machine) ? 'unclean' : state,
    nics: machine.network.nics.map(nicView),
    cluster,
    ...rolesOf(world, machine),
    ...hardwareOf(world, machine.name),
    ...serviceViews(world, machine),
  };
}

/** A remote node is a member without corosync, as long as a cluster node is connected to it. */
const stateOutsideRing = ({ pacemaker }: Machine): MachineState =>
  pacemaker?.remote?.host && !pacemaker.remote.cutOff ? 'member' : 'running';

function nicView(nic: Machine['network']['nics'][number]): NicView {
  const { name, network, plugged, up } = nic;
  return {
    name,
    network,
    plugged,
    up,
    ...(nic.kind && { kind: nic.kind }),
    ...(nic.port && { master: nic.port.master }),
    addresses: nic.addresses.map(({ address, prefix }) => `${address}/${prefix}`),
  };
}

function networkView({ name, bridge, address, active }: Network): NetworkView {
  return { name, bridge, address, active };
}
