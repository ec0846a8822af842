import { entryOf } from '../../kernel/records';
import { blockDevices, devicePath, findDevice } from '../../storage/devices';
import { readContent, readSignature } from '../../storage/io';
import { joined } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { noSystemId } from '../causes/catalog';
import { lacksSystemId, lvmFacts } from '../facts/lvm';
import { select } from '../facts/primitives';
import { type Cause, on } from './cause';
import { drbdDeviceCauses, drbdStartCauses } from './drbd';
import { experiment, firstCure } from './experiment';
import { withIscsiCauses } from './iscsi';
import { multipathCauses } from './multipath';
import { nearName } from './near-names';
import { exportCauses } from './nfs';
import { gfs2Causes, lockedGroupCauses } from './shared-locking';
import { cannotStart, missingOrder, noSuchThing, type Start, update } from './start';

/** Why a storage resource can't start on a machine. */
export async function storageCauses(start: Start): Promise<Cause[]> {
  const { primitive } = start;
  if (primitive.type === 'LVM-activate') return volumeGroupCauses(start);
  if (primitive.type === 'exportfs') return exportCauses(start);
  if (primitive.type === 'drbd') return drbdStartCauses(start);
  if (primitive.type !== 'Filesystem') return [];
  const multipath = await multipathCauses(start);
  return multipath.length > 0 ? multipath : filesystemCauses(start);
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

function filesystemCauses(start: Start): Cause[] {
  const { world, cluster, primitive, machine } = start;
  const { device: path = '', fstype = '', options = '' } = primitive.parameters;
  if (path.startsWith('/dev/drbd')) return drbdDeviceCauses(start);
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
    const names = isElsewhere ? [] : volumes.flatMap(({ paths }) => paths);
    return withIscsiCauses(world, machine, {
      ...noSuchThing('no-device', start, 'device', nearName(path, names)),
      look: on(machine, 'lsblk -p; lvs'),
    });
  }
  const found = volume?.filesystem ?? (device && readSignature({ world, machine, device })?.type) ?? '';
  const look = on(machine, 'lsblk -f');
  if (found === '') {
    const why = { ko: `${path}에서 파일 시스템을 찾을 수 없습니다.`, en: `No file system is found on ${path}.` };
    return withIscsiCauses(world, machine, { ...cannotStart('no-filesystem', start, why), look });
  }
  if (!['', 'auto', found].includes(fstype)) {
    const why = {
      ko: `설정은 fstype=${fstype}인데 ${path}의 내용은 ${found}입니다.`,
      en: `It has fstype=${fstype}, but ${path} holds ${found}.`,
    };
    const fix = /^(xfs|ext\d|gfs2|vfat)$/.test(found) ? update(machine, primitive, 'fstype', found) : undefined;
    return [{ ...cannotStart('wrong-fstype', start, why, fix), look }];
  }
  const inactive = volume && !volume.active ? activationCauses(start, volume.vg) : [];
  if (inactive.length > 0 || found !== 'gfs2') return inactive;
  const superblock =
    volume?.superblock ?? (device && readContent({ world, machine, device }, 'filesystem')?.superblock);
  return gfs2Causes(start, superblock ?? {});
}

function activationCauses(start: Start, vg: string): Cause[] {
  const [activator] = select(start.cluster.cib, `LVM-activate vgname=${vg}`);
  if (!activator) {
    const why = {
      ko: `볼륨 그룹(${vg})이 비활성 상태이고, 이를 활성화하는 리소스가 없습니다.`,
      en: `The volume group ${vg} is inactive there, and no resource activates it.`,
    };
    return [cannotStart('no-device', start, why)];
  }
  return missingOrder(start, activator);
}

async function volumeGroupCauses(start: Start): Promise<Cause[]> {
  const { world, primitive, machine } = start;
  const { vgname = '', lvname, vg_access_mode: mode } = primitive.parameters;
  const { systemId, vgs } = lvmFacts({ world, machine });
  const group = Object.hasOwn(vgs, vgname) ? vgs[vgname] : undefined;
  const look = on(machine, 'vgs --foreign -o+systemid');
  if (!group) return unseenGroup(start);
  if (lvname && !Object.hasOwn(group.lvs, lvname))
    return [noSuchThing('no-device', start, 'lvname', nearName(lvname, Object.keys(group.lvs)))];
  const modes = ['system_id', 'lvmlockd', 'clvmd', 'tagging'];
  if (mode !== undefined && !modes.includes(mode))
    return [noSuchThing('bad-parameter', start, 'vg_access_mode', nearName(mode, modes))];
  if (mode === 'lvmlockd') return lockedGroupCauses(start, group.shared);
  if (lacksSystemId({ systemId }, mode)) {
    const why = noSystemId(primitive.id, machine.name);
    return [{ ...cannotStart('system-id', start, why), look: on(machine, 'lvm systemid') }];
  }
  if (mode !== 'system_id' || group.systemId !== '' || group.shared) return [];
  const why = {
    ko: `볼륨 그룹(${vgname})에 시스템 ID가 없습니다.`,
    en: `The volume group ${vgname} has no system ID.`,
  };
  const fix = on(machine, `vgchange -y --systemid ${systemId} ${vgname} && pcs resource cleanup ${primitive.id}`);
  return [{ ...cannotStart('system-id', start, why, fix), look }];
}

const STALE_TABLE = {
  ko: '커널이 예전 파티션 테이블을 쓰고 있습니다.',
  en: 'Its kernel still has an old partition table.',
};
const UNLISTED_DEVICE = {
  ko: 'LVM 장치 파일에 그 디스크가 없습니다.',
  en: "Its LVM devices file doesn't list the disk.",
};

async function unseenGroup(start: Start): Promise<Cause[]> {
  const { world, cluster, primitive, machine } = start;
  const { vgname = '' } = primitive.parameters;
  const finds = (moment: World, { name }: Machine) =>
    Object.hasOwn(groupsOn(moment, entryOf(moment.machines, name) as Machine), vgname);
  const look = on(machine, 'lsblk; vgs --foreign');
  const other = cluster.nodes.find((node) => finds(world, node.machine))?.machine;
  if (!other) {
    const near = nearName(vgname, Object.keys(groupsOn(world, machine)));
    return withIscsiCauses(world, machine, { ...noSuchThing('no-volume-group', start, 'vgname', near), look });
  }
  const disks = blockDevices(machine)
    .filter(({ type }) => type === 'disk')
    .map(devicePath)
    .join(' ');
  const rescans = ['', `; vgimportdevices --foreign ${vgname}`].map((then) => on(machine, `partprobe ${disks}${then}`));
  const fix = await firstCure(world, rescans, (after) => finds(after, machine));
  const why = {
    ko: `${other.name}에서 보이는 볼륨 그룹(${vgname})이 이 노드에서는 보이지 않습니다.`,
    en: `It doesn't find the volume group ${vgname}, which ${other.name} finds.`,
  };
  const rescanned = fix && entryOf((await experiment(world, fix))?.world.machines, machine.name);
  const isStale =
    rescanned &&
    blockDevices(rescanned).some((device) => device.type === 'part' && !findDevice(machine, devicePath(device)));
  const text = joined(why, ...(isStale ? [STALE_TABLE] : []), ...(fix === rescans[1] ? [UNLISTED_DEVICE] : []));
  return withIscsiCauses(world, machine, { ...cannotStart('no-volume-group', start, text, fix), look });
}
