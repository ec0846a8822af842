import type { Translated } from '../../text/translated';
import type { Harm } from '../account/account-view';
import type { FaultPicture } from './tile-view';

/** A neutral picture has no name of its own. */
export const FAULT_NAMES: Readonly<Record<Exclude<FaultPicture, 'command' | 'review'>, Translated>> = {
  power: { ko: '전원 차단', en: 'A power cut' },
  powers: { ko: '여러 대 전원 차단', en: 'Several power cuts' },
  'power-on': { ko: '전원 켜기', en: 'Power returns' },
  reboot: { ko: '재부팅', en: 'A reboot' },
  restart: { ko: '전체 재시작', en: 'A full restart' },
  freeze: { ko: '머신 멈춤', en: 'A frozen node' },
  panic: { ko: '커널 패닉', en: 'A kernel panic' },
  standby: { ko: '스탠바이', en: 'Standby' },
  move: { ko: '서비스 이동', en: 'A move' },
  kill: { ko: '강제 종료', en: 'A killed service' },
  corosync: { ko: 'corosync 종료', en: 'corosync dies' },
  hang: { ko: '프로세스 멈춤', en: 'A hung process' },
  link: { ko: '링크 단절', en: 'A cut link' },
  split: { ko: '네트워크 분할', en: 'A network split' },
  isolate: { ko: '노드 고립', en: 'A node cut off' },
  'bad-link': { ko: '불안정한 링크', en: 'A bad link' },
  cable: { ko: '케이블 분리', en: 'A pulled cable' },
  repair: { ko: '장애 해제', en: 'A repair' },
  fence: { ko: '펜싱', en: 'Fencing' },
  bmc: { ko: '펜스 장치 고장', en: 'Fencing fails' },
  disk: { ko: '디스크 장애', en: 'A disk fault' },
  'disk-path': { ko: '디스크 경로 단절', en: 'A lost disk path' },
  'quorum-device': { ko: '쿼럼 장치 중단', en: 'Quorum device lost' },
  timing: { ko: '겹친 장애', en: 'Two faults' },
};

export const NAMES = {
  briefPowerCut: { ko: '일시적인 전원 차단', en: 'A brief power cut' },
  weaknesses: { ko: '숨은 위험', en: 'Hidden risks' },
  samples: { ko: '목표 재확인', en: 'Goals rechecked' },
  earlierServices: { ko: '기존 서비스', en: 'Earlier services' },
  stressTest: { ko: '스트레스 테스트', en: 'A stress test' },
  later: { ko: '시간 경과', en: 'A later time' },
  checks: (count: number): Translated => ({ ko: `검사 ${count}개`, en: `${count} checks` }),
};

const HARM_OUTCOMES: Readonly<Record<Harm['kind'], Translated>> = {
  'lost-writes': { ko: '쓰기 유실', en: 'writes lost' },
  stranded: { ko: '커밋 유실', en: 'commits lost' },
  diverged: { ko: '사본 불일치', en: 'copies diverged' },
  'mounted-twice': { ko: '중복 마운트', en: 'mounted twice' },
  'active-twice': { ko: '중복 실행', en: 'ran twice at once' },
  'ticket-twice': { ko: '티켓 중복', en: 'ticket held twice' },
};

export const OUTCOMES = {
  back: (seconds: number): Translated =>
    seconds < 1
      ? { ko: '1초 안에 복구', en: 'back within 1 s' }
      : { ko: `${seconds}초 만에 복구`, en: `back in ${seconds} s` },
  notBack: (seconds: number): Translated =>
    seconds < 1
      ? { ko: '서비스 중단', en: 'service down' }
      : { ko: `${seconds}초 뒤에도 중단`, en: `not back in ${seconds} s` },
  mayBeDown: (services: readonly string[]): Translated =>
    services.length === 1
      ? { ko: `${services[0]} 중단은 허용됨`, en: `${services[0]} stops, as allowed here` }
      : { ko: '서비스 중단은 허용됨', en: 'services stop, as allowed here' },
  fenced: (machines: readonly string[]): Translated =>
    machines.length === 1
      ? { ko: `${machines[0]} 펜싱됨`, en: `${machines[0]} was fenced` }
      : { ko: `노드 ${machines.length}대 펜싱됨`, en: `${machines.length} nodes fenced` },
  lostWrites: (count: number): Translated => ({
    ko: `쓰기 ${count}건 유실`,
    en: `${count} ${count === 1 ? 'write' : 'writes'} lost`,
  }),
  someFailed: (count: number): Translated => ({ ko: `${count}개 실패`, en: `${count} failed` }),
  somePassed: (count: number): Translated => ({ ko: `${count}개 통과`, en: `${count} passed` }),
  stillWorks: { ko: '계속 동작', en: 'still works' },
  noLongerWorks: { ko: '동작하지 않음', en: 'no longer works' },
  noneToKeep: { ko: '해당 없음', en: 'there were none' },
  backAfterRepair: { ko: '장애 해제 뒤 복구', en: 'back after the repair' },
  backAfterPower: { ko: '전원이 들어온 뒤 복구', en: 'back after power returned' },
  writesStopped: { ko: '쓰기 멈춤 또는 실패', en: 'writes hang or fail' },
  wrongMachine: { ko: '다른 머신이 꺼짐', en: 'wrong machine hit' },
  fencingFailed: { ko: '펜싱 실패', en: 'fencing failed' },
  noOutage: { ko: '중단 없음', en: 'no outage' },
  works: { ko: '잘 동작함', en: 'it works' },
  worksAgain: { ko: '다시 동작함', en: 'works again afterwards' },
  survived: { ko: '견뎌 냄', en: 'survived' },
  wentWrong: { ko: '문제 발생', en: 'something went wrong' },
  nothingFound: { ko: '발견된 문제 없음', en: 'nothing found' },
  noNewWeakness: { ko: '새로 생긴 것 없음', en: 'you added none' },
  weakness: { ko: '위험 발견', en: 'a risk was found' },
  worse: { ko: '고장 전보다 취약함', en: 'weaker than before it broke' },
  unaimed: { ko: '시도할 수 없음', en: 'couldn’t be tried' },
  unjudged: { ko: '알 수 없음', en: 'can’t tell' },
  untried: { ko: '시도하지 않음', en: 'not tried' },
  unfinished: { ko: '일부만 시도함', en: 'only partly tried' },
};

export const harmOutcome = ({ kind, count }: Harm): Translated =>
  kind === 'lost-writes' && count ? OUTCOMES.lostWrites(count) : HARM_OUTCOMES[kind];
