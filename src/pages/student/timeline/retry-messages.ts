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
  replayed: 'Replayed:',
  unreproduced:
    'With the old settings, this didn’t lead to what you saw, so there is nothing to compare. Cause the fault again, on a line of its own if you type it.',
  close: 'Close',
  more: (count: number) => `and ${count} more`,
  runs: { before: 'Before', after: 'After' },
  watch: 'Play this run in the topology',
  fault: 'fault',
  nobodyFenced: 'nobody fenced',
  noWriteLost: 'no write lost',
  noLossSeen: 'No loss seen',
  copyBehind: 'a copy is behind',
  unequalRuns: 'The two runs differ in length, so their numbers of confirmed orders can’t be compared.',
  costs: {
    waited: (time: string) => `Waited ${time}`,
    waiting: 'Still waiting',
    confirmed: (count: number, time: string) => `${count} confirmed in ${time}`,
    lost: (count: number) => `${count} ${count === 1 ? 'order' : 'orders'} lost`,
    atRisk: (count: number) => `${count} at risk`,
    unreplicated: (count: number) => `${count} not replicated`,
    unknown: (count: number) => `${count} unknown`,
  },
  verdict: { better: 'Better with', worse: 'Worse with', same: 'No better or worse with' },
};

const ko: typeof en = {
  title: '같은 장애, 설정을 바꾸기 전과 후',
  working: '클러스터의 복사본에서 장애를 두 번 실행하는 중…',
  unchanged:
    '이 장애 이후에 바뀐 설정이 없습니다. 펜싱 지연이나 토큰 타임아웃처럼 CIB 또는 corosync.conf의 설정을 바꾼 뒤 다시 누르십시오.',
  forgotten: '이 장애 직전의 클러스터 상태가 남아 있지 않습니다. 장애를 다시 일으키십시오.',
  impossible: '새 설정에서는 같은 장애를 일으킬 수 없습니다. 리소스가 다른 노드에서 실행되는 경우가 그렇습니다.',
  refused: (reason) => `장애 직전의 클러스터에 새 설정을 적용하지 못했습니다: ${reason}`,
  replayed: '다시 실행한 장애:',
  unreproduced:
    '이전 설정에서 같은 증상이 재현되지 않아 비교할 수 없습니다. 장애를 다시 일으키십시오. 명령으로 일으킬 때는 그 명령만 한 줄에 입력하십시오.',
  close: '닫기',
  more: (count) => `외 ${count}개`,
  runs: { before: '변경 전', after: '변경 후' },
  watch: '구성도에서 재생',
  fault: '장애',
  nobodyFenced: '펜싱 없음',
  noWriteLost: '쓰기 손실 없음',
  noLossSeen: '확인된 유실 없음',
  copyBehind: '사본이 뒤처져 있음',
  unequalRuns: '두 실행은 길이가 다르므로 확정된 주문 수를 서로 비교할 수 없습니다.',
  costs: {
    waited: (time) => `${time} 대기`,
    waiting: '계속 대기 중',
    confirmed: (count, time) => `${time} 동안 ${count}건 확정`,
    lost: (count) => `주문 ${count}건 유실`,
    atRisk: (count) => `${count}건 유실 위험`,
    unreplicated: (count) => `${count}건 미복제`,
    unknown: (count) => `${count}건 확인 불가`,
  },
  verdict: { better: '나아졌습니다:', worse: '나빠졌습니다:', same: '나아지지도 나빠지지도 않았습니다:' },
};

export const retryMessages: Catalog<typeof en> = { en, ko };
