import type { Catalog } from '../../../text/translated';

const en = {
  replay: 'Replay',
  playback: (time: string, over: boolean) => `A copy of your machines, ${over ? 'at the end, ' : ''}after ${time}`,
  failedCopy: 'This is a copy, at the moment of failure.',
  lecture: 'The lecturer’s cluster',
  endPlayback: 'Back to my cluster',
  skip: 'Skip',
  debug: 'Debug this copy',
  debugging: 'Debugging a copy. Make the repair again in your own cluster.',
  unlogged: 'The test left no logs.',
  exportedOwn: 'The backup holds your own cluster, not the one in the topology.',
  discard: 'Discard the copy',
  undone: 'The last change in the copy was undone.',
  copyOf: (machine: string) => `${machine} in the test’s copy · changes are not kept`,
  downtime: 'Client downtime',
  downNow: 'Down for clients',
  replayWin: 'Replay how it broke',
  noWin: 'Your faults don’t break the current version of this lab, so there is no replay. The goal stays met.',
};

const ko: typeof en = {
  replay: '다시 보기',
  playback: (time, over) => `머신의 복사본, ${time} 뒤${over ? ' (끝)' : ''}`,
  failedCopy: '실패한 순간의 복사본입니다.',
  lecture: '강사의 클러스터',
  endPlayback: '내 클러스터로 돌아가기',
  skip: '건너뛰기',
  debug: '이 복사본 디버그',
  debugging: '복사본을 디버그하는 중입니다. 수정한 내용은 내 클러스터에 다시 적용하십시오.',
  unlogged: '테스트 중의 로그는 없습니다.',
  exportedOwn: '구성도에 보이는 클러스터가 아니라 내 클러스터를 백업했습니다.',
  discard: '복사본 버리기',
  undone: '복사본의 마지막 변경을 취소했습니다.',
  copyOf: (machine) => `테스트 복사본의 ${machine} · 저장되지 않음`,
  downtime: '서비스 중단 시간',
  downNow: '서비스 중단 중',
  replayWin: '무너진 과정 재생',
  noWin: '주입한 장애로는 이 실습의 현재 버전이 무너지지 않아 재생할 수 없습니다. 달성한 목표는 유지됩니다.',
};

export const finaleMessages: Catalog<typeof en> = { en, ko };
