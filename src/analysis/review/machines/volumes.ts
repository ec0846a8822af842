/** Rules about the volumes and file systems that the cluster manages. */

import { normalizePath } from '../../../machine/files';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { cloneOf } from '../../../pacemaker/scheduler/model/tree';
import { findDevice } from '../../../storage/devices';
import { readFstab } from '../../../storage/fstab';
import { readContent } from '../../../storage/io';
import { Config, ConfigError } from '../../../storage/lvm/config';
import { scan } from '../../../storage/lvm/scan';
import { isAutomatic } from '../../../storage/lvm/volume-lists';
import type { Translated } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import { noSystemId } from '../../causes/catalog';
import { onEach } from '../../diagnosis/cause';
import { lacksSystemId } from '../../facts/lvm';
import { namesOf, ofType, parameterOf } from '../cib/configuration';
import { about, listed, type Observation, type Rule, run } from '../rule';
import type { Site } from './site';

/** A check that gives one observation for each resource of a type that is faulty on some of its hosts. */
const onHosts =
  (
    type: string,
    isFaulty: (site: Site, primitive: Primitive, machine: Machine) => boolean,
    text: (id: string, machines: string, parameter: (name: string) => string | undefined) => Translated,
    command?: (parameter: (name: string) => string | undefined) => string,
  ) =>
  (site: Site): Observation[] =>
    ofType(site.configuration, type).flatMap((primitive) => {
      const machines = namesOf(site.hostsOf(primitive).filter((machine) => isFaulty(site, primitive, machine)));
      if (machines.length === 0) return [];
      const parameter = (name: string) => parameterOf(site.configuration, primitive, name);
      const fix = command && onEach(machines, command(parameter));
      return { ...about(primitive), machines, fix, ...text(primitive.baseId, listed(machines), parameter) };
    });

function isInFstab({ configuration }: Site, primitive: Primitive, machine: Machine): boolean {
  const [source = '', directory = ''] = ['device', 'directory'].map((name) =>
    parameterOf(configuration, primitive, name),
  );
  const device = findDevice(machine, source);
  return readFstab(machine).entries.some(
    (entry) =>
      !entry.options.split(',').includes('noauto') &&
      (entry.source === source ||
        (directory !== '' && entry.target === normalizePath(directory)) ||
        (device !== undefined && findDevice(machine, entry.source) === device)),
  );
}

/** A machine's LVM settings and a resource's volume group. With `unlisted`, also on disks outside its devices file. */
function groupOn({ world, configuration }: Site, primitive: Primitive, machine: Machine, unlisted = false) {
  try {
    const config = new Config(machine);
    const name = parameterOf(configuration, primitive, 'vgname');
    return { config, vg: scan({ world, machine }, config, unlisted).groups.find(({ vg }) => vg.name === name)?.vg };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return {};
  }
}

function activatesAsOwner(site: Site, primitive: Primitive, machine: Machine): boolean {
  const { config, vg } = groupOn(site, primitive, machine);
  // A shared group can't be activated before the cluster has started its lock manager.
  if (!config || !vg || vg.cluster !== '') return false;
  return vg.lvs.some((lv) => !lv.activationSkip && isAutomatic(config, vg, lv));
}

function activatesAtBoot(site: Site, primitive: Primitive, machine: Machine): boolean {
  const { config, vg } = groupOn(site, primitive, machine);
  return !!config && !!vg && !config.isForeign(vg.systemId) && activatesAsOwner(site, primitive, machine);
}

/** A group's system ID follows its resource, so the settings of a node that doesn't own it now count too. */
function autoactivatedGroups(site: Site): Observation[] {
  const present = onHosts(
    'LVM-activate',
    activatesAtBoot,
    (id, machines, parameter) => ({
      ko: `${id} 리소스의 볼륨 그룹(${parameter('vgname')})이 ${machines}에서 부팅할 때 자동으로 활성화됩니다.`,
      en: `The volume group ${parameter('vgname')} of ${id} is activated at boot on ${machines}.`,
    }),
    (parameter) => `vgchange --setautoactivation n ${parameter('vgname')}`,
  )(site);

  // Only the owner may change the group, so these nodes get no command.
  const afterTakeover = onHosts('LVM-activate', activatesAsOwner, (id, machines, parameter) => ({
    ko: `${machines}에서 ${id} 리소스를 넘겨받으면 그 뒤로 부팅할 때 볼륨 그룹(${parameter('vgname')})이 자동으로 활성화됩니다.`,
    en: `After a takeover of ${id}, the volume group ${parameter('vgname')} would be activated at boot on ${machines}.`,
  }))(site).filter(({ subject }) => !present.some((each) => each.subject === subject));
  return [...present, ...afterTakeover];
}

/** The file system of a cloned resource, where one of its hosts can read it. */
function clonedFilesystems(site: Site) {
  const { world, configuration } = site;
  return ofType(configuration, 'Filesystem').flatMap((primitive) => {
    const clone = cloneOf(primitive);
    if (!clone) return [];
    const hosts = site.hostsOf(primitive);
    const found = hosts.flatMap((machine) => {
      const device = findDevice(machine, parameterOf(configuration, primitive, 'device') ?? '');
      return (device && readContent({ world, machine, device }, 'filesystem')) ?? [];
    });
    const [filesystem] = found;
    const options = (parameterOf(configuration, primitive, 'options') ?? '').split(',');
    if (!filesystem || options.includes('ro') || options.includes('spectator')) return [];
    const isShared = found.filter(({ signature }) => signature.uuid === filesystem.signature.uuid).length > 1;
    return { id: primitive.baseId, filesystem, options, isShared, mounts: Math.min(clone.cloneMax, hosts.length) };
  });
}

export const VOLUME_RULES = {
  'mount-at-boot': {
    reason: {
      ko: '노드가 부팅하면서 클러스터 몰래 파일 시스템을 마운트해 손상시키거나, 장치를 기다리다 부팅에 실패합니다.',
      en: "At boot the node mounts the file system behind the cluster's back and corrupts it, or fails to boot without its device.",
    },
    source: 'fstab(5), noauto',
    cure: { ko: '`/etc/fstab`에서 그 줄을 지웁니다.', en: 'Remove the line from `/etc/fstab`.' },
    check: onHosts(
      'Filesystem',
      isInFstab,
      (id, machines, parameter) => ({
        ko: `클러스터가 ${id} 리소스로 마운트하는 파일 시스템(${parameter('directory')})이 ${machines}의 /etc/fstab에도 있습니다.`,
        en: `${parameter('directory')}, which the cluster mounts as ${id}, is also in /etc/fstab on ${machines}.`,
      }),
      (parameter) => `sed -i '\\|\\s${parameter('directory')}\\s|d' /etc/fstab`,
    ),
  },
  'volume-autoactivation': {
    reason: {
      ko: '노드가 부팅하면서 클러스터보다 먼저 볼륨을 활성화해, 볼륨이 두 노드에서 활성화될 수 있습니다.',
      en: 'A booting node activates the volumes before the cluster decides, so they can be active on two nodes.',
    },
    source: 'lvmautoactivation(7), Description',
    cure: run('vgchange --setautoactivation n'),
    check: autoactivatedGroups,
  },
  'no-system-id': {
    reason: {
      ko: '시스템 ID가 없는 노드는 볼륨 그룹을 넘겨받지 못합니다.',
      en: "A node without a system ID can't take the volume group over.",
    },
    source: 'ocf_heartbeat_LVM-activate(7), vg_access_mode',
    cure: {
      ko: '모든 노드의 `lvm.conf`에 `system_id_source = "uname"`을 설정합니다.',
      en: 'Set `system_id_source = "uname"` in `lvm.conf` on every node.',
    },
    fix: ({ machines }) =>
      onEach(machines, `sed -i -E 's/(# *)?(system_id_source = )"none"/\\2"uname"/' /etc/lvm/lvm.conf`),
    check: onHosts(
      'LVM-activate',
      (site, primitive, machine) =>
        lacksSystemId(
          groupOn(site, primitive, machine).config,
          parameterOf(site.configuration, primitive, 'vg_access_mode'),
        ),
      noSystemId,
    ),
  },
  'disk-not-in-devices-file': {
    reason: {
      ko: 'LVM은 장치 파일에 있는 디스크만 사용하므로, 그 노드는 볼륨 그룹을 찾지 못합니다.',
      en: "LVM uses only the disks in its devices file, so that node doesn't find the volume group.",
    },
    source: 'lvmdevices(8), Description',
    cure: { ko: '`lvmdevices --adddev` 명령으로 디스크를 추가합니다.', en: 'Add the disk with `lvmdevices --adddev`.' },
    fix: ({ machines }) => onEach(machines, 'vgimportdevices --all --foreign'),
    check: onHosts(
      'LVM-activate',
      (site, primitive, machine) =>
        !groupOn(site, primitive, machine).vg && !!groupOn(site, primitive, machine, true).vg,
      (id, machines, parameter) => ({
        ko: `${id} 리소스의 볼륨 그룹(${parameter('vgname')})이 있는 디스크가 ${machines}의 LVM 장치 파일에 없습니다.`,
        en: `The disk of ${parameter('vgname')}, the volume group of ${id}, is not in LVM's devices file on ${machines}.`,
      }),
    ),
  },
  'no-cluster-locking': {
    reason: {
      ko: '여러 노드가 잠금 없이 한 파일 시스템에 쓰면 파일 시스템이 손상됩니다.',
      en: 'Nodes that write to one file system without common locks corrupt it.',
    },
    source: 'ocf_heartbeat_Filesystem(7), force_clones',
    cure: {
      ko: '`lock_dlm`을 쓰는 GFS2를 사용하거나, 클론을 해제해 한 노드에서만 마운트합니다.',
      en: 'Use GFS2 with `lock_dlm`, or mount it on one node only, without a clone.',
    },
    check: (site) =>
      clonedFilesystems(site).flatMap(({ id, filesystem: { signature, superblock }, options, isShared, mounts }) => {
        const given = options.findLast((option) => option.startsWith('lockproto='))?.split('=')[1];
        const protocol = given ?? superblock.lockproto;
        if (!isShared || mounts < 2 || protocol === 'lock_dlm') return [];
        const kind = listed([signature.type, ...(protocol === undefined ? [] : [String(protocol)])]);
        return {
          ...about({ baseId: id }),
          ko: `${id} 클론이 클러스터 잠금이 없는 파일 시스템(${kind})을 여러 노드에 마운트합니다.`,
          en: `The clone of ${id} mounts a file system without cluster locking (${kind}) on several nodes.`,
        };
      }),
  },
  'gfs2-journals': {
    reason: {
      ko: 'GFS2를 마운트하는 노드마다 저널이 하나씩 필요합니다.',
      en: 'Each node that mounts a GFS2 needs a journal of its own.',
    },
    source: 'Clusters from Scratch, Convert Storage to Active/Active: Create and Populate GFS2 Filesystem',
    cure: { ko: '`gfs2_jadd` 명령으로 저널을 추가합니다.', en: 'Add journals with `gfs2_jadd`.' },
    check: (site) =>
      clonedFilesystems(site)
        .filter(
          ({ filesystem: { superblock }, mounts }) =>
            superblock.lockproto === 'lock_dlm' && Number(superblock.journals) < mounts,
        )
        .map(({ id, filesystem: { superblock }, mounts }) => ({
          ...about({ baseId: id }),
          ko: `${id} 리소스는 노드 ${mounts}대에서 마운트하는데 GFS2의 저널은 ${superblock.journals}개입니다.`,
          en: `${id} is to be mounted on ${mounts} nodes, but its GFS2 has journals for ${superblock.journals}.`,
        })),
  },
} satisfies Record<string, Rule<Site>>;
