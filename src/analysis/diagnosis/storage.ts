import { entryOf } from '../../kernel/records';
import { blockDevices, devicePath, findDevice } from '../../storage/devices';
import { readContent, readSignature } from '../../storage/io';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Cluster } from '../facts/clusters';
import { lvmFacts } from '../facts/lvm';
import { startsBefore } from '../facts/ordering';
import { type Primitive, select } from '../facts/primitives';
import { type Cause, on } from './cause';
import { drbdDeviceCauses, drbdStartCauses } from './drbd';
import { firstCure } from './experiment';
import { iscsiCauses } from './iscsi';
import { multipathCauses } from './multipath';
import { nearName } from './near-names';
import { exportCauses } from './nfs';
import { cannotStart, noSuchThing, update } from './parameters';
import { gfs2Causes, lockedGroupCauses } from './shared-locking';

/** Why a storage resource can't start on a machine. */
export async function storageCauses(
  world: World,
  cluster: Cluster,
  primitive: Primitive,
  machine: Machine,
): Promise<Cause[]> {
  if (primitive.type === 'LVM-activate') return volumeGroupCauses(world, cluster, primitive, machine);
  if (primitive.type === 'exportfs') return exportCauses(cluster, primitive, machine);
  if (primitive.type === 'drbd') return drbdStartCauses(world, primitive, machine);
  if (primitive.type !== 'Filesystem') return [];
  const multipath = await multipathCauses(world, cluster, primitive, machine);
  return multipath.length > 0 ? multipath : filesystemCauses(world, cluster, primitive, machine);
}

const groupsOn = (world: World, machine: Machine) => lvmFacts({ world, machine }).vgs;
const escaped = (name: string) => name.replaceAll('-', '--');

/** The logical volumes that a machine finds, active or not, with both of their paths. */
const volumesOn = (world: World, machine: Machine) =>
  Object.entries(groupsOn(world, machine)).flatMap(([vg, { lvs }]) =>
    Object.entries(lvs).map(([lv, facts]) => ({
      ...facts,
      vg,
      paths: [`/dev/${vg}/${lv}`, `/dev/mapper/${escaped(vg)}-${escaped(lv)}`],
    })),
  );

function filesystemCauses(world: World, cluster: Cluster, primitive: Primitive, machine: Machine): Cause[] {
  const { device: path = '', fstype = '', options = '' } = primitive.parameters;
  if (path.startsWith('/dev/drbd')) return drbdDeviceCauses(world, cluster, primitive, machine);
  if (!path.startsWith('/dev/') || options.includes('bind')) return [];
  const volumes = volumesOn(world, machine);
  const volume = volumes.find(({ paths }) => paths.includes(path));
  const device = findDevice(machine, path);
  if (!volume && !device) {
    const isElsewhere = cluster.nodes.some(
      (node) =>
        findDevice(node.machine, path) || volumesOn(world, node.machine).some(({ paths }) => paths.includes(path)),
    );
    // Disks differ by one letter, so only a volume's name can be recognized as misspelt.
    const near = isElsewhere
      ? undefined
      : nearName(
          path,
          volumes.flatMap(({ paths }) => paths),
        );
    return [
      { ...noSuchThing('no-device', primitive, machine, 'device', near), look: on(machine, 'lsblk -p; lvs') },
      ...iscsiCauses(world, machine),
    ];
  }
  const found = volume?.filesystem ?? (device && readSignature({ world, machine, device })?.type) ?? '';
  const look = on(machine, 'lsblk -f');
  if (found === '') {
    const why = { ko: `${path}에서 파일 시스템을 찾을 수 없습니다.`, en: `No file system is found on ${path}.` };
    return [{ ...cannotStart('no-filesystem', primitive, machine, why), look }, ...iscsiCauses(world, machine)];
  }
  if (!['', 'auto', found].includes(fstype)) {
    const why = {
      ko: `설정은 fstype=${fstype}인데 ${path}의 내용은 ${found}입니다.`,
      en: `It has fstype=${fstype}, but ${path} holds ${found}.`,
    };
    const fix = /^(xfs|ext\d|gfs2|vfat)$/.test(found) ? update(machine, primitive, 'fstype', found) : undefined;
    return [{ ...cannotStart('wrong-fstype', primitive, machine, why, fix), look }];
  }
  const inactive = volume && !volume.active ? activationCauses(cluster, primitive, machine, volume.vg) : [];
  if (inactive.length > 0 || found !== 'gfs2') return inactive;
  const superblock =
    volume?.superblock ?? (device && readContent({ world, machine, device }, 'filesystem')?.superblock);
  return gfs2Causes(cluster, primitive, machine, superblock ?? {});
}

function activationCauses(cluster: Cluster, primitive: Primitive, machine: Machine, vg: string): Cause[] {
  const [activator] = select(cluster.cib, `LVM-activate vgname=${vg}`);
  if (!activator) {
    const why = {
      ko: `볼륨 그룹(${vg})이 비활성 상태이고, 이를 활성화하는 리소스가 없습니다.`,
      en: `The volume group ${vg} is inactive there, and no resource activates it.`,
    };
    return [cannotStart('no-device', primitive, machine, why)];
  }
  if (startsBefore(cluster.cib, activator.id, primitive.id)) return [];
  const why = {
    ko: `볼륨을 활성화하는 ${activator.id} 리소스가 먼저 시작한다는 보장이 없습니다.`,
    en: `Nothing makes it wait for ${activator.id}, which activates its volume.`,
  };
  const group = activator.parents.at(-1);
  const fix =
    group !== undefined && group === primitive.parents.at(-1)
      ? on(
          machine,
          `pcs resource group add ${group} ${primitive.id} --after ${activator.id} && pcs resource cleanup ${primitive.id}`,
        )
      : undefined;
  return [cannotStart('missing-order', primitive, machine, why, fix)];
}

async function volumeGroupCauses(
  world: World,
  cluster: Cluster,
  primitive: Primitive,
  machine: Machine,
): Promise<Cause[]> {
  const { vgname = '', lvname, vg_access_mode: mode } = primitive.parameters;
  const { systemId, vgs } = lvmFacts({ world, machine });
  const group = Object.hasOwn(vgs, vgname) ? vgs[vgname] : undefined;
  const look = on(machine, 'vgs --foreign -o+systemid');
  if (!group) return unseenGroup(world, cluster, primitive, machine);
  if (lvname && !Object.hasOwn(group.lvs, lvname))
    return [noSuchThing('no-device', primitive, machine, 'lvname', nearName(lvname, Object.keys(group.lvs)))];
  const modes = ['system_id', 'lvmlockd', 'clvmd', 'tagging'];
  if (mode !== undefined && !modes.includes(mode))
    return [noSuchThing('bad-parameter', primitive, machine, 'vg_access_mode', nearName(mode, modes))];
  if (mode === 'lvmlockd') return lockedGroupCauses(cluster, primitive, machine, group.shared);
  if (mode !== 'system_id') return [];
  if (systemId === '') {
    const why = {
      ko: 'lvm.conf에 system_id_source가 설정되지 않아 이 노드에 시스템 ID가 없습니다.',
      en: 'The node has no system ID: system_id_source is not set in its lvm.conf.',
    };
    return [{ ...cannotStart('system-id', primitive, machine, why), look: on(machine, 'lvm systemid') }];
  }
  if (group.systemId !== '' || group.shared) return [];
  const why = {
    ko: `볼륨 그룹(${vgname})에 시스템 ID가 없습니다.`,
    en: `The volume group ${vgname} has no system ID.`,
  };
  const fix = on(machine, `vgchange -y --systemid ${systemId} ${vgname} && pcs resource cleanup ${primitive.id}`);
  return [{ ...cannotStart('system-id', primitive, machine, why, fix), look }];
}

async function unseenGroup(world: World, cluster: Cluster, primitive: Primitive, machine: Machine): Promise<Cause[]> {
  const { vgname = '' } = primitive.parameters;
  const finds = (moment: World, { name }: Machine) =>
    Object.hasOwn(groupsOn(moment, entryOf(moment.machines, name) as Machine), vgname);
  const look = on(machine, 'lsblk; vgs --foreign');
  const other = cluster.nodes.find((node) => finds(world, node.machine))?.machine;
  if (!other) {
    const near = nearName(vgname, Object.keys(groupsOn(world, machine)));
    return [
      { ...noSuchThing('no-volume-group', primitive, machine, 'vgname', near), look },
      ...iscsiCauses(world, machine),
    ];
  }
  const disks = blockDevices(machine)
    .filter(({ type }) => type === 'disk')
    .map(devicePath)
    .join(' ');
  const rescans = [`partprobe ${disks}`, `partprobe ${disks}; vgimportdevices --foreign ${vgname}`];
  const fix = await firstCure(
    world,
    rescans.map((text) => on(machine, text)),
    (after) => finds(after, machine),
  );
  const why = {
    ko: `${other.name}에서 보이는 볼륨 그룹(${vgname})이 이 노드에서는 보이지 않습니다.`,
    en: `It doesn't find the volume group ${vgname}, which ${other.name} finds.`,
  };
  return [{ ...cannotStart('no-volume-group', primitive, machine, why, fix), look }, ...iscsiCauses(world, machine)];
}
