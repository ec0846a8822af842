import { inBoth, type Translated } from '../../text/translated';
import type { PromisedFault, PromiseFile } from './promise-schema';
import type { SearchKind } from './search-kinds';

export const FAULT_NAMES: Readonly<Record<PromisedFault | SearchKind, Translated>> = {
  'power-off': { ko: '전원 차단', en: 'power loss' },
  reset: { ko: '리셋', en: 'reset' },
  reboot: { ko: '재부팅', en: 'reboot' },
  freeze: { ko: '머신 멈춤', en: 'freeze' },
  panic: { ko: '커널 패닉', en: 'kernel panic' },
  standby: { ko: '스탠바이', en: 'standby' },
  link: { ko: '링크 단절', en: 'cut link' },
  uplink: { ko: '케이블 분리', en: 'pulled cable' },
  isolate: { ko: '노드 고립', en: 'isolated node' },
  split: { ko: '네트워크 분할', en: 'network split' },
  'storage-path': { ko: '스토리지 경로 단절', en: 'cut storage path' },
  'quorum-device': { ko: '쿼럼 장치 중단', en: 'lost quorum device' },
  kill: { ko: '리소스 강제 종료', en: 'killed resource' },
  corosync: { ko: 'corosync 강제 종료', en: 'killed corosync' },
  'fence-outage': { ko: '펜싱 실패', en: 'failing fence device' },
  restart: { ko: '모든 머신 재시작', en: 'restart of all machines' },
};

const SEPARATOR: Translated = { ko: '. ', en: '; ' };

function claimsOf(promise: PromiseFile): Translated[] {
  const { served, oneHolder, keepsWrites, staysUp, keepsQuorum, fencedBy, succeeds, keepsGoals } = promise;
  const claims = [
    served && { ko: `${served} 리소스가 계속 응답해야 합니다`, en: `${served} is served` },
    oneHolder && {
      ko: '두 곳에서 동시에 실행되면 안 됩니다',
      en: `${oneHolder === served ? 'it' : oneHolder} has one holder`,
    },
    keepsWrites && { ko: '완료된 쓰기를 잃으면 안 됩니다', en: 'no confirmed write is lost' },
    staysUp && {
      ko: `${staysUp.join(', ')} 노드가 꺼지면 안 됩니다`,
      en: `nothing takes down ${staysUp.join(' or ')}`,
    },
    keepsQuorum && { ko: '한 파티션이 쿼럼을 유지해야 합니다', en: 'one partition has quorum' },
    fencedBy && { ko: `${fencedBy} 장치가 펜싱해야 합니다`, en: `${fencedBy} does the fencing` },
    succeeds && { ko: '확인용 명령이 성공해야 합니다', en: 'the test commands succeed' },
    keepsGoals && { ko: '복구한 뒤 목표를 다시 충족해야 합니다', en: 'the goals are met again afterwards' },
  ];
  return claims.flatMap((claim) => claim || []);
}

/** For example "Power loss, freeze: web is served; it has one holder". */
export function promiseTitle(promise: PromiseFile): Translated {
  const { under = [], underBoth } = promise;
  return inBoth((language) => {
    const nameOf = (kind: keyof typeof FAULT_NAMES) => FAULT_NAMES[kind][language];
    const faults = [...under.map(nameOf), ...(underBoth ? [underBoth.map(nameOf).join(' + ')] : [])].join(', ');
    const claims = claimsOf(promise).map((claim) => claim[language]);
    return `${faults.charAt(0).toUpperCase()}${faults.slice(1)}: ${claims.join(SEPARATOR[language])}`;
  });
}
