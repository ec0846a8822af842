/** Storage that several nodes use at once through the DLM: GFS2 and shared volume groups. */
import { normalizePath } from '../../machine/files';
import { findDevice } from '../../storage/devices';
import { graftAt } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { Cluster } from '../facts/clusters';
import { modelOf } from '../facts/model';
import { type Primitive, select } from '../facts/primitives';
import { type Cause, on } from './cause';
import { cannotStart, type Start, update } from './start';

type Superblock = Readonly<Record<string, string | number>>;

function missingDaemon(start: Start, daemon: string, agent: string): Cause {
  const why = {
    ko: `${daemon} 데몬이 필요하지만 이를 실행하는 ${agent} 리소스가 없습니다.`,
    en: `It needs ${daemon}, and there is no ${agent} resource to run that.`,
  };
  return { ...cannotStart('no-lock-manager', start, why), look: on(start.machine, 'pcs resource') };
}

/** Why a Filesystem resource can't mount a GFS2 on a machine. */
export function gfs2Causes(start: Start, superblock: Superblock): Cause[] {
  const { cluster, primitive, machine } = start;
  const { id, parameters } = primitive;
  const { device = '', directory = '/', options = '' } = parameters;
  // Mount options override the superblock, and a spectator needs no journal.
  if (superblock.lockproto !== 'lock_dlm' || /lockproto|locktable|spectator/.test(options)) return [];
  const daemon = machine.dlm?.daemon;
  if (!daemon && select(cluster.cib, 'controld').length === 0)
    return [missingDaemon(start, 'dlm_controld', 'ocf:pacemaker:controld')];
  const look = on(machine, 'dmesg | tail');
  const [owner, name = id] = String(superblock.locktable).split(':');
  const clusterName = machine.corosync?.settings.clusterName;
  if (owner !== clusterName) {
    const why = {
      ko: `잠금 테이블(${superblock.locktable})이 클러스터 이름(${clusterName})으로 시작하지 않습니다.`,
      en: `The lock table ${superblock.locktable} doesn't begin with the cluster name ${clusterName}.`,
    };
    const retable = `tunegfs2 -o locktable=${clusterName}:${name} ${device} && pcs resource cleanup ${id}`;
    // A failed mount also stops the volume that is in its clone.
    const activate = findDevice(machine, device) ? '' : `vgchange --lock-start; lvchange -asy ${device} && `;
    const fix = daemon && on(machine, activate + retable);
    return [{ ...cannotStart('lock-table', start, why, fix), look }];
  }
  const journals = Number(superblock.journals);
  const users = cluster.nodes.filter((node) => node.online && graftAt(node.machine, normalizePath(directory)));
  const [user] = users;
  const isLeftOut = users.length >= journals && !users.some((node) => node.machine === machine);
  if (!user || !isLeftOut || !isClone(cluster, primitive)) return [];
  const why = {
    ko: `GFS2의 저널 ${journals}개를 다른 노드가 모두 사용하고 있습니다. 노드마다 저널이 하나씩 필요합니다.`,
    en: `Other nodes use every journal of the GFS2 (it has ${journals}). Each node needs one.`,
  };
  const add = `gfs2_jadd -j ${cluster.nodes.length - journals} ${directory} && pcs resource cleanup ${id}`;
  return [{ ...cannotStart('no-journal', start, why, on(user.machine, add)), look }];
}

const isClone = ({ cib }: Cluster, { parents: [top] }: Primitive): boolean =>
  modelOf(cib).resources.some(({ kind, id }) => kind === 'clone' && id === top);

/** Why an LVM-activate resource with `vg_access_mode=lvmlockd` can't start on a machine. */
export function lockedGroupCauses(start: Start, isShared: boolean): Cause[] {
  const { cluster, primitive, machine } = start;
  const { id, parameters } = primitive;
  const { vgname, activation_mode: mode } = parameters;
  if (!isShared) {
    const why = {
      ko: `볼륨 그룹(${vgname})이 공유 볼륨 그룹(--shared)이 아닙니다.`,
      en: `The volume group ${vgname} is not shared (--shared).`,
    };
    return [{ ...cannotStart('not-shared', start, why), look: on(machine, 'vgs -o+locktype') }];
  }
  if (machine.units['lvmlockd.service']?.active !== 'active' && select(cluster.cib, 'lvmlockd').length === 0)
    return [missingDaemon(start, 'lvmlockd', 'ocf:heartbeat:lvmlockd')];
  const holder = cluster.nodes.find(
    (node) => node.online && node.machine !== machine && holdsExclusively(node.machine, vgname),
  );
  if (!holder || !isClone(cluster, primitive)) return [];
  const why = {
    ko: `${holder.machine.name}에서 ${vgname}의 볼륨이 배타적 잠금으로 활성화되어 있습니다.`,
    en: `${holder.machine.name} has activated a volume of ${vgname} with an exclusive lock.`,
  };
  const fix =
    mode === 'shared'
      ? on(holder.machine, `lvchange -asy ${vgname} && pcs resource cleanup ${id}`)
      : update(machine, primitive, 'activation_mode', 'shared');
  return [{ ...cannotStart('exclusive-lock', start, why, fix), look: on(holder.machine, 'lvmlockctl -i') }];
}

const holdsExclusively = ({ dlm }: Machine, vg = ''): boolean =>
  dlm?.lockspaces.some(
    ({ name, locks }) =>
      name === `lvm_${vg}` && locks.some(({ node, mode }) => mode === 'ex' && node === dlm.daemon?.nodeId),
  ) ?? false;
