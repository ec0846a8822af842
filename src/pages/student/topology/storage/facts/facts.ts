/** What is said about each part of the picture: to a screen reader, in its tooltip, and when it is selected. */
import type { PublicView } from '../../../../../engine/view';
import { formatSize, utilLinuxSize } from '../../../../../programs/kit/size';
import { quoteIfNeeded } from '../../../../../shell/bash/quote';
import type { DiskView } from '../../../../../views/disk-view';
import type {
  Area,
  DiskContents,
  LockView,
  MirrorCopy,
  SessionView,
  StackLayer,
  TargetView,
  VolumeView,
} from '../../../../../views/storage/storage-view';
import { troubleText } from '../../../disks/disk-state';
import { partId } from './ids';
import type { FactMessages } from './messages';

export interface Facts {
  readonly id: string;
  readonly title: string;
  readonly sentences: readonly string[];
  /** The real command that shows the same. Absent if no machine could run it now. */
  readonly look?: { readonly machine: string; readonly command: string };
  /** The disk that it belongs to. */
  readonly disk?: string;
  /** The area or volume that it is, or stands for. */
  readonly region?: string;
}

const said = (...all: readonly (string | false | undefined)[]): string[] => all.flatMap((each) => each || []);

const LAYER_COMMANDS: Record<StackLayer['kind'], (path: string) => string> = {
  device: (path) => `lsblk ${path}`,
  partition: (path) => `lsblk ${path}`,
  multipath: () => 'multipath -ll',
  drbd: () => 'drbdadm status',
  volume: (path) => `lvs --foreign -o +lv_active ${path}`,
  mount: (path) => `findmnt ${path}`,
  guest: (path) => `virsh domblklist ${path}`,
  directory: (path) => `df ${path}`,
  export: () => 'exportfs -v',
  share: (path) => `findmnt ${path}`,
};

function layerFacts({ disks }: PublicView, layer: StackLayer, t: FactMessages): Facts {
  const { id, machine, kind, name, path, state, obstacle, source, session, region, files = [] } = layer;
  const disk = disks.find((each) => each.id === layer.disks[0]);
  const usual = kind === 'directory' ? t.onOwnDisk : t.state[state === 'used' ? state : 'present'];
  const condition = obstacle ? t.obstacle[obstacle] : usual;

  return {
    id,
    title: t.layer[kind](name),
    sentences: said(
      condition(machine),
      session && disk && t.leadsTo(disk.name),
      source && t.mountedFrom(source.address),
      files.length > 0 && t.hasFiles(files.join(', ')),
    ),
    look: { machine, command: LAYER_COMMANDS[kind](quoteIfNeeded(path)) },
    disk: disk?.id,
    region,
  };
}

function sessionFacts({ id, machine, server, iscsi, state }: SessionView, t: FactMessages): Facts {
  if (!iscsi) {
    const look = { machine: server, command: `virsh domblklist ${quoteIfNeeded(machine)}` };
    return { id, title: t.images, sentences: [t.attached(machine)], look };
  }

  return {
    id,
    title: t.session(iscsi.portal),
    sentences: [t.sessionState[state](machine, iscsi.target)],
    look: { machine, command: state === 'known' ? 'iscsiadm -m node' : 'iscsiadm -m session -P 1' },
  };
}

function targetFacts({ policy }: PublicView, target: TargetView, t: FactMessages): Facts[] {
  const { name, server, isOpen, acls } = target;
  // A challenge names only the machines that are logged in, so its list would make the others' ACLs seem missing.
  const admitted = policy.showsDiagnosis ? acls.flatMap(({ machines }) => machines) : [];
  const look = { machine: server, command: `targetcli ls ${quoteIfNeeded(`/iscsi/${name}`)}` };

  return [
    {
      id: partId.target(target),
      title: t.target,
      sentences: said(
        t.serves(server, name),
        admitted.length > 0 && t.aclsFor(admitted.join(', ')),
        isOpen && t.admitsAll,
      ),
      look,
    },
    ...acls.map((acl) => ({
      id: partId.door(target, acl.name),
      title: t.acl,
      sentences: said(t.admits(acl.name), acl.machines.length > 0 && t.presentedBy(acl.machines.join(', '))),
      look,
    })),
  ];
}

/** On the machine that has most of the disk in its stack, with that machine's name for the disk. */
function lookAt({ storage }: PublicView, disk: DiskView, command: (device: string) => string): Facts['look'] {
  const layers = storage.layers.filter(({ disks, state }) => disks.includes(disk.id) && state !== 'unusable');
  const heightOn = (name: string) => layers.filter(({ machine }) => machine === name).length;
  const [device] = layers
    .filter(({ kind }) => kind === 'device')
    .sort((a, b) => heightOn(b.machine) - heightOn(a.machine));

  return device && { machine: device.machine, command: command(device.path) };
}

const takes = (bytes: number, { name }: DiskView, t: FactMessages) => t.takes(formatSize(bytes, utilLinuxSize), name);

function areaFacts(view: PublicView, disk: DiskView, area: Area, t: FactMessages): Facts[] {
  const { group, partition = 0, size } = area;
  const facts = { id: partId.area(area), region: area.id };
  if (!group) {
    const look = lookAt(view, disk, (device) => `fdisk -l ${device}`);
    return [{ ...facts, title: t.partition(partition), sentences: [takes(size, disk, t)], look }];
  }

  const { name, systemId, owner, isShared } = group;
  if (!name) {
    const look = lookAt(view, disk, () => 'pvs');
    return [{ ...facts, title: t.physicalVolume, sentences: [takes(size, disk, t), t.noGroup], look }];
  }

  const look = lookAt(view, disk, () => `vgs --foreign -o +systemid ${quoteIfNeeded(name)}`);
  const ownership = said(systemId ? t.owned(systemId) : isShared ? t.shared : t.unowned, owner && t.presentedBy(owner));
  return [
    { ...facts, title: t.group(name), sentences: [takes(size, disk, t), ...ownership], look },
    { id: partId.owner(area), title: t.systemId, sentences: ownership, look },
  ];
}

function volumeFacts(view: PublicView, disk: DiskView, { group }: Area, volume: VolumeView, t: FactMessages): Facts[] {
  const { id, name, size, content, filled, isUnread, files = [] } = volume;
  const command = (device: string) =>
    group ? `lvs --foreign -o +devices ${quoteIfNeeded(`${group.name}/${name}`)}` : `lsblk -f ${device}`;
  const mount = view.storage.layers.find(({ kind, region }) => kind === 'mount' && region === id);

  const own: Facts = {
    id: partId.volume(disk.id, volume),
    title: name ? t.layer.volume(name) : t.filesystem(content),
    sentences: said(
      takes(size, disk, t),
      name && !isUnread && (content ? t.holds(content) : t.empty),
      content && filled < 0.9 && t.unfilled,
    ),
    look: lookAt(view, disk, command),
    region: id,
  };
  return [
    own,
    ...files.map((file) => {
      const lock = view.storage.locks.find((each) => each.volume === id && each.file === file);
      return {
        id: partId.file(volume, file),
        title: t.file(file),
        sentences: [lock ? t.locksFile(lock.holder, file) : t.unlocked],
        look: mount && { machine: mount.machine, command: `ls -l ${quoteIfNeeded(mount.path)}` },
      };
    }),
  ];
}

function keyFacts(view: PublicView, disk: DiskView, t: FactMessages): Facts[] {
  const look = lookAt(view, disk, (device) => `sg_persist --no-inquiry --read-keys ${device}`);

  return (disk.keys.length > 0 ? Object.keys(view.machines) : []).map((machine) => {
    const keys = disk.keys.filter(({ owner }) => owner === machine);
    const sentences = keys.flatMap(({ key, holdsReservation }) =>
      said(t.registered(machine, key), holdsReservation && t.reserves),
    );
    return {
      id: partId.key(disk.id, machine),
      title: t.key,
      sentences: keys.length > 0 ? sentences : [t.unregistered(machine)],
      look,
    };
  });
}

function diskFacts(view: PublicView, { id, lun, areas }: DiskContents, t: FactMessages): Facts[] {
  const disk = view.disks.find((each) => each.id === id);
  if (!disk) return [];

  const look = lookAt(view, disk, (device) => `lsblk ${device}`);
  const exported = lun !== undefined && (disk.server ? t.lun : t.rememberedLun)(lun, disk.name);
  const size = formatSize(disk.size, utilLinuxSize);
  const own: Facts = {
    id,
    title: t.disks.disk(disk.name),
    sentences: said(
      troubleText(view, disk, t.disks),
      disk.server ? t.servedBy(disk.server, size) : t.unserved,
      exported,
    ),
    look,
    disk: id,
  };

  const listing = disk.server ? { machine: disk.server, command: 'targetcli ls /iscsi' } : undefined;
  const luns = exported ? [{ id: partId.lun(id), title: `LUN ${lun}`, sentences: [exported], look: listing }] : [];
  const contents = areas.flatMap((area) => [
    ...areaFacts(view, disk, area, t),
    ...area.volumes.flatMap((volume) => volumeFacts(view, disk, area, volume, t)),
  ]);

  return [own, ...luns, ...[...contents, ...keyFacts(view, disk, t)].map((facts) => ({ ...facts, disk: id }))];
}

function lockFacts({ storage }: PublicView, lock: LockView, t: FactMessages): Facts {
  const { holder, volume, file } = lock;
  const mounts = storage.layers.filter(({ kind, region }) => kind === 'mount' && region === volume);
  const mount = mounts.find(({ machine }) => (machine === holder) === (file !== undefined)) ?? mounts[0];
  const files = storage.locks.flatMap((each) => (each.volume === volume && each.holder === holder && each.file) || []);

  return {
    id: partId.lock(lock),
    title: t.lock,
    sentences: [file === undefined ? t.locksKept(holder) : t.locksFile(holder, files.join(', '))],
    look: mount && { machine: mount.machine, command: 'dlm_tool ls' },
    disk: mount?.disks[0],
  };
}

const mirrorFacts = ({ machine, files }: MirrorCopy, t: FactMessages): Facts[] =>
  files.map((file) => ({ id: partId.mirrored(machine, file), title: t.file(file), sentences: [t.onCopy(machine)] }));

export function factsOf(view: PublicView, t: FactMessages): Map<string, Facts> {
  const { layers, sessions, targets, disks, locks, mirrors } = view.storage;
  const all = [
    ...layers.map((layer) => layerFacts(view, layer, t)),
    ...sessions.map((session) => sessionFacts(session, t)),
    ...targets.flatMap((target) => targetFacts(view, target, t)),
    ...disks.flatMap((disk) => diskFacts(view, disk, t)),
    ...locks.map((lock) => lockFacts(view, lock, t)),
    ...mirrors.flatMap((copy) => mirrorFacts(copy, t)),
  ];

  const isOff = (name: string) =>
    Object.values(view.machines).some((each) => each.name === name && each.power !== 'running');
  return new Map(
    all.map((facts) => [facts.id, facts.look && isOff(facts.look.machine) ? { ...facts, look: undefined } : facts]),
  );
}
