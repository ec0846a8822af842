import type { Catalog } from '../../../text/translated';

const en = {
  title: 'The same fault, before and after your change',
  working: 'Running the fault twice in copies of your cluster…',
  unchanged:
    'No setting has changed since this fault. Change one in the CIB or in corosync.conf, such as a fencing delay or the token timeout, and try again.',
  forgotten: 'The cluster’s state before this fault is no longer kept. Cause the fault again.',
  impossible:
    'With the new settings this fault can’t be caused in the same way, for example because the resource runs elsewhere.',
  refused: (reason: string) => `The cluster as it was before the fault doesn’t take the new settings: ${reason}`,
  close: 'Close',
  changed: 'Changed:',
  more: (count: number) => `and ${count} more`,
  runs: { before: 'Before', after: 'After' },
  watch: 'Play this run in the topology',
  fault: 'fault',
  fenced: (machine: string, time: string) => `${machine} fenced at ${time}`,
  notFenced: (machine: string) => `fencing ${machine} failed`,
  nobodyFenced: 'nobody fenced',
  waited: (time: string) => `the client waited ${time}`,
  noOutage: 'no outage',
  stillDown: (time: string) => `still down after ${time}`,
  lost: (count: number) =>
    count === 0 ? 'no write lost' : `${count} confirmed ${count === 1 ? 'write' : 'writes'} lost`,
  doubled: (names: string) => `${names} active on two nodes`,
};

const ko: typeof en = {
  title: '같은 장애, 설정을 바꾸기 전과 후',
  working: '클러스터의 복사본에서 장애를 두 번 실행하는 중…',
  unchanged:
    '이 장애 이후에 바뀐 설정이 없습니다. 펜싱 지연이나 토큰 타임아웃처럼 CIB 또는 corosync.conf의 설정을 바꾼 뒤 다시 누르십시오.',
  forgotten: '이 장애 직전의 클러스터 상태가 남아 있지 않습니다. 장애를 다시 일으키십시오.',
  impossible: '새 설정에서는 같은 장애를 일으킬 수 없습니다. 리소스가 다른 노드에서 실행되는 경우가 그렇습니다.',
  refused: (reason) => `장애 직전의 클러스터에 새 설정을 적용하지 못했습니다: ${reason}`,
  close: '닫기',
  changed: '바뀐 설정:',
  more: (count) => `외 ${count}개`,
  runs: { before: '변경 전', after: '변경 후' },
  watch: '구성도에서 재생',
  fault: '장애',
  fenced: (machine, time) => `${time} 뒤 ${machine} 펜싱`,
  notFenced: (machine) => `${machine} 펜싱 실패`,
  nobodyFenced: '펜싱 없음',
  waited: (time) => `서비스 중단 ${time}`,
  noOutage: '서비스 중단 없음',
  stillDown: (time) => `${time} 뒤에도 복구되지 않음`,
  lost: (count) => (count === 0 ? '쓰기 손실 없음' : `확정된 쓰기 ${count}건 손실`),
  doubled: (names) => `${names} 중복 실행`,
};

export const retryMessages: Catalog<typeof en> = { en, ko };
