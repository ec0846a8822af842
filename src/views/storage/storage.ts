import { entryOf } from '../../kernel/records';
import { peekInode } from '../../machine/files';
import { sessionsOf } from '../../servers/iscsid/state';
import { allGroups, lioOf } from '../../servers/lio/state';
import { ETAB } from '../../servers/nfs/state';
import { ioFailure } from '../../storage/io';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { byName } from '../by-name';
import { type SharedDisk, sharedDisksOf } from '../disks';
import { areasOn } from './contents';
import { localExportsOn } from './local-exports';
import { locksSeenBy } from './locks';
import { mirrorsOf } from './mirrors';
import { exportLayers, shareLayers } from './nfs';
import { directoryLayers, servedBy, withServedFiles } from './served-directories';
import { sessionsOn, targetsOf } from './sessions';
import { stackOf } from './stack';
import type { DiskContents, LockView, StorageView } from './storage-view';
import { inactiveVolumes, systemIdOf } from './volumes';

/** The files that the view depends on, besides those of the disks. */
const SETTINGS = ['/etc/lvm', '/etc/iscsi', '/var/lib/iscsi', '/proc/self/mounts', ETAB];

const hasKernel = ({ power }: Machine) => power !== 'off' && power !== 'crashed';

/** While its target is down, the initiators still know a LUN's number. */
function lunOf(world: World, disk: SharedDisk): number | undefined {
  const server = entryOf(world.machines, disk.server);
  if (server) {
    const backstore = lioOf(server).backstores.find(({ serial }) => serial === disk.id);
    const luns = allGroups(lioOf(server)).flatMap((group) => group.luns);
    return luns.find((lun) => lun.backstore === backstore?.id)?.index;
  }

  const known = Object.values(world.machines).flatMap((machine) =>
    sessionsOf(machine)
      .flatMap(({ disks }) => disks)
      .filter(({ device }) =>
        Object.values(machine.devices ?? {}).some((each) => each.name === device && disk.isSeenAs(each)),
      ),
  );
  return known[0]?.lun;
}

/** In the order of their LUNs, and then of their creation. */
function contentsOf(world: World, machines: readonly Machine[], disks: readonly SharedDisk[]): DiskContents[] {
  const ownerOf = (systemId: string) => {
    const [owner, rival] = machines.filter((machine) => systemIdOf(machine) === systemId);
    return rival ? undefined : owner?.name;
  };
  const created = machines.flatMap((server) => lioOf(server).backstores.toReversed()).map(({ serial }) => serial);

  return disks
    .toSorted((a, b) => created.indexOf(a.id) - created.indexOf(b.id))
    .map((disk) => ({ id: disk.id, lun: lunOf(world, disk), areas: areasOn({ disks, ownerOf }, disk) }))
    .sort((a, b) => (a.lun ?? Number.MAX_SAFE_INTEGER) - (b.lun ?? Number.MAX_SAFE_INTEGER));
}

const uniqueLocks = (locks: readonly LockView[]): LockView[] => [
  ...new Map(locks.map((lock) => [JSON.stringify([lock.volume, lock.holder, lock.file]), lock])).values(),
];

export function storageOf(world: World): StorageView {
  const machines = Object.values(world.machines).sort(byName);
  const disks = sharedDisksOf(world);
  const contents = contentsOf(world, machines, disks);
  const hasGroups = contents.some(({ areas }) => areas.some(({ group }) => group?.name));
  const served = servedBy(machines);
  const localExports = machines.filter(hasKernel).flatMap(localExportsOn);

  const stacks = machines.filter(hasKernel).map((machine) => {
    const stack = stackOf(world, machine, disks);
    const own = [
      ...stack.map(({ layer }) => withServedFiles(machine, layer, served)),
      ...directoryLayers(machine, served),
    ];
    const inactive = hasGroups && stack.length > 0 ? inactiveVolumes(world, machine, stack) : [];
    return {
      layers: [...own, ...inactive, ...exportLayers(machine, own), ...shareLayers(machines, machine)],
      locks: stack.flatMap(({ layer: { kind, region }, device }) =>
        kind === 'mount' && region ? locksSeenBy(world, machine, device.name, region) : [],
      ),
    };
  });

  return {
    disks: contents,
    targets: targetsOf(machines),
    sessions: machines.flatMap((machine) => sessionsOn(machines, machine)),
    layers: stacks.flatMap(({ layers }) => layers),
    locks: uniqueLocks(stacks.flatMap(({ locks }) => locks)),
    mirrors: mirrorsOf(machines),
    ...(localExports.length > 0 && { localExports }),
  };
}

/** A multipath device without paths stops queueing as time passes, with no change to its machine. */
const multipathFailures = (world: World, machine: Machine) =>
  Object.values(machine.devices ?? {})
    .filter(({ backing }) => backing.driver === 'multipath')
    .map((device) => ioFailure({ world, machine, device }, 'write'));

/** The parts of a world that its storage view follows from. While each keeps its identity, the view is the same. */
export function storageSources(world: World): unknown[] {
  const machines = Object.values(world.machines);
  const paths = [...SETTINGS, ...servedBy(machines).map(({ path }) => path)];

  const parts = machines.flatMap((machine) => {
    const { power, hostname, network, lio, iscsi, disks, devices, volumes, mounts, drbd, dlm, nfsd, qemu } = machine;
    const servesDisks = lio !== undefined || machine.kind === 'hypervisor';
    return [
      ...[power, hostname, network, lio, iscsi, disks, devices, volumes, mounts, drbd, dlm, nfsd, qemu],
      ...paths.map((path) => peekInode(machine, path)),
      ...multipathFailures(world, machine),
      machine.corosync?.quorum.quorate,
      servesDisks && machine.root,
    ];
  });
  return [world.faults, world.networks, ...parts];
}
