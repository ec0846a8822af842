/** The causes that both the diagnosis and the review can come upon. Names may be lists. */
import type { Why } from '../../pacemaker/explain/index';
import type { Node } from '../../pacemaker/scheduler/model/resource';

export const fencingDisabled = (hasFenceDevice: boolean) => ({
  ko: 'stonith-enabled가 false여서 어떤 노드도 펜싱되지 않습니다.',
  en: 'stonith-enabled is false, so no node is ever fenced.',
  fix: hasFenceDevice ? 'pcs property set stonith-enabled=true' : undefined, // Without one, nothing would be managed.
});

export const NO_FENCE_DEVICE = { ko: '클러스터에 펜스 장치가 없습니다.', en: 'The cluster has no fence device.' };

export const wrongProperty = (name: string, value: boolean) => ({
  ko: `${name} 속성이 ${value}입니다.`,
  en: `${name} is ${value}.`,
  fix: `pcs property set ${name}=${!value}`,
});

export const isInStandby = ({ standby }: Node): boolean => standby === 'requested' || standby === 'on-fail';

export const inStandby = (names: string, nodes: readonly string[]) => ({
  ko: `${names} 노드가 standby 상태입니다.`,
  en: `${names} ${nodes.length > 1 ? 'are' : 'is'} in standby.`,
  fix: `pcs node unstandby ${nodes.join(' ')}`,
});

export const inMaintenance = (names: string, nodes: readonly string[]) => ({
  ko: `${names} 노드가 유지보수 모드입니다.`,
  en: `${names} ${nodes.length > 1 ? 'are' : 'is'} in maintenance mode.`,
  fix: `pcs node unmaintenance ${nodes.join(' ')}`,
});

export function unmanaged(resources: string, { by, on }: Pick<Extract<Why, { is: 'unmanaged' }>, 'by' | 'on'>) {
  const { setting, fix } = {
    'maintenance-mode': { setting: by, fix: 'pcs property set maintenance-mode=false' },
    'node-maintenance': { setting: by, fix: inMaintenance(on, [on]).fix },
    maintenance: { setting: 'maintenance=true', fix: `pcs resource meta ${on} maintenance=` },
    'is-managed': { setting: 'is-managed=false', fix: `pcs resource manage ${on}` },
  }[by];
  const ko = `클러스터가 ${resources} 리소스를 관리하지 않습니다(${setting}).`;
  return { ko, en: `The cluster doesn't manage ${resources} (${setting}).`, fix };
}

/** The ids of the constraints that `pcs resource ban` and `move` leave behind. */
export const MANUAL_CONSTRAINT = /^cli-/;

export const banned = (constraint: string, resource: string, names: string) => ({
  ko: `제약 조건 ${constraint} 때문에 ${resource} 리소스는 ${names}에서 실행될 수 없습니다.`,
  en: `The constraint ${constraint} keeps ${resource} off ${names}.`,
  fix: `pcs constraint remove ${constraint}`,
});

export const noAcl = (target: string, names: string, initiators: string) => ({
  ko: `${target} 타깃에 ${names}의 이니시에이터 이름(${initiators})에 대한 ACL이 없습니다.`,
  en: `${target} has no ACL for the initiator name of ${names} (${initiators}).`,
});

export const noSystemId = (resource: string, names: string) => ({
  ko: `${resource} 리소스는 시스템 ID를 사용하지만 ${names}의 lvm.conf에 system_id_source가 설정되어 있지 않습니다.`,
  en: `${resource} uses system IDs, but system_id_source is not set in lvm.conf on ${names}.`,
});

export const notOrdered = (user: string, provider: string) => ({
  ko: `${user} 리소스에는 ${provider} 리소스가 필요하지만, 이를 기다리게 하는 순서가 없습니다.`,
  en: `${user} needs ${provider}, but no order makes it wait for that.`,
});

export const corosyncRefuses = (names: string, message: string) => ({
  ko: `${names}의 corosync가 디스크의 설정으로는 시작할 수 없습니다: ${message}`,
  en: `corosync can't start with the files on ${names}: ${message}`,
});
