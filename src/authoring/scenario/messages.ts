/** The words of rows and demands. Students read those of demands too, so none of them speaks of the damage. */
import type { Translated } from '../../text/translated';

const list = (names: readonly string[]) => names.join(', ');

/** In Korean, a phrase that ends in a noun takes no full stop. */
export const sentence = ({ ko, en }: Translated): Translated => ({
  ko: ko.replace(/다$/, '다.'),
  en: en.replace(/[^.]$/, '$&.'),
});

export const MESSAGES = {
  noCluster: { ko: '실행 중인 클러스터가 없습니다.', en: 'No cluster runs.' },
  clusterRuns: { ko: '클러스터가 실행 중입니다.', en: 'The cluster runs.' },
  noMachine: { ko: '실행 중인 머신이 없습니다.', en: 'No machine runs.' },
  machineRuns: { ko: '머신이 실행 중입니다.', en: 'A machine runs.' },
  review: { ko: '클러스터 점검', en: 'The cluster is inspected' },
  aboutReview: (findings: readonly Translated[]) => ({
    ko: `구성 검토는 설정에서 알려진 약점을 찾습니다. 통과하려면 다음 약점이 없어야 합니다. ${findings.map(({ ko }) => ko).join(' ')}`,
    en: `The review looks for known weaknesses in the configuration. To pass it, these must be gone: ${findings.map(({ en }) => en).join(' ')}`,
  }),
  atRest: { ko: '장애가 없을 때', en: 'Without any fault' },
  settings: { ko: '변경한 설정', en: 'The settings that you changed' },
  names: { ko: '새 리소스의 이름', en: 'The names that you gave' },
  setUp: { ko: '고장 단계에서 바꾸고 그대로 둔 설정', en: 'What you set up and left in place' },
  shortcuts: { ko: '편법 방지', en: 'No shortcuts' },
  stillSound: { ko: '정상이던 부분 점검', en: 'What worked before is inspected' },
  approved: { ko: '함께 넣어 두는 정상적인 변경', en: 'Sound changes that hide the damage' },
  noLongerSo: { ko: '다음 설정이 유지되지 않았습니다.', en: 'This is no longer so:' },
  failedActions: { ko: '`pcs status`에 실패한 작업이 남아 있습니다.', en: '`pcs status` lists failed actions.' },
  notSo: { ko: '이 조건을 충족하지 못했습니다.', en: 'This is not the case.' },
  website: { ko: '웹사이트', en: 'The website' },
};

const asClause = ({ en }: Translated) => en.replace(/^(The|All|A|Quorum) /, (word) => word.toLowerCase());

/** What the author has recorded. `koBy` has the particle for "by". */
const WORK = {
  repair: { en: 'repair', ko: '복구', koBy: '복구로' },
  build: { en: 'solution', ko: '구축', koBy: '구축으로' },
};

export function workMessages(isBuild: boolean) {
  const { en, ko, koBy } = isBuild ? WORK.build : WORK.repair;

  return {
    worse: (fault: Translated) => ({
      ko: `${ko}한 뒤에 결과가 나빠지는 장애: ${fault.ko}`,
      en: `Your ${en} makes things worse when ${asClause(fault)}`,
    }),
    underFault: (fault: Translated) => ({
      ko: `${koBy} 결과가 달라지는 장애: ${fault.ko}`,
      en: `Your ${en} makes a difference when ${asClause(fault)}`,
    }),
    atRest: { ko: `장애가 없어도 ${ko} 전후가 다릅니다`, en: `Your ${en} makes a difference without any fault` },
    nothing: { ko: `${ko} 전후의 차이를 찾지 못했습니다`, en: 'No difference was found between the two clusters' },
    stillDown: { ko: `${ko}한 뒤에도 서비스가 동작하지 않습니다`, en: `The service is still down after your ${en}` },
    literal: (demand: Translated) => ({
      ko: `다른 방법으로 올바르게 ${ko}해도 다음 조건 때문에 실패할 수 있습니다. 티켓에 밝히거나 선택을 해제하십시오: ${demand.ko}`,
      en: `A right ${en} that differs from yours may fail this. Ask for it in the ticket, or untick it: ${demand.en}`,
    }),
    weakness: (text: Translated) => ({
      ko: `${ko}한 뒤에 남는 약점이며 학생에게도 허용됩니다: ${text.ko}`,
      en: `Your ${en} leaves a weakness, so students may too: ${text.en}`,
    }),
  };
}

export type WorkMessages = ReturnType<typeof workMessages>;

export const HEADLINES = {
  inSettings: {
    ko: '결과가 달라지는 장애가 없어 설정을 검사합니다',
    en: 'No fault ends differently, so the settings are checked',
  },
  unplayable: { ko: '실행할 수 없는 줄이 있습니다', en: "A recorded line can't be played" },
};

export const WARNINGS = {
  harmless: {
    ko: '어떤 장애에서도 고장의 영향이 드러나지 않아 설정만 검사합니다. 의도한 대로 고장 났는지 확인하십시오.',
    en: 'No fault shows any effect of your damage, so only settings are checked. Is the cluster broken as you intend?',
  },
  noText: { ko: '티켓에 본문이 없습니다.', en: 'The ticket has no text.' },
  untested: (name: Translated) => ({
    ko: `테스트에 포함되지 않았습니다: ${name.ko}`,
    en: `Not part of the test: ${name.en}`,
  }),
};

export const DEMANDS = {
  answers: (name: Translated) => ({ ko: `${name.ko} 응답`, en: `${name.en} answers` }),
  runs: (name: Translated) => ({ ko: `${name.ko} 실행`, en: `${name.en} runs` }),
  within: (text: Translated, seconds: number) => ({
    ko: `${seconds}초 안에 ${text.ko}`,
    en: `${text.en} within ${seconds} s`,
  }),
  atEnd: (text: Translated) => ({ ko: `테스트가 끝날 때 ${text.ko}`, en: `${text.en} at the end` }),
  staysPut: (name: Translated) => ({ ko: `${name.ko} 페일백 없음`, en: `${name.en} doesn't move back` }),
  runsOn: (name: Translated, machine: string) => ({
    ko: `${machine}에서 ${name.ko} 실행`,
    en: `${name.en} runs on ${machine}`,
  }),
  stops: (name: Translated) => ({ ko: `쿼럼이 없으면 ${name.ko} 중지`, en: `${name.en} stops without quorum` }),
  oneHolder: { ko: '두 노드에서 동시에 실행되지 않음', en: 'Never on two nodes at once' },
  survives: (machine: string) => ({ ko: `${machine} 생존`, en: `${machine} survives` }),
  oneWinner: { ko: '두 노드가 서로를 펜싱하지 않음', en: "The nodes can't fence each other at once" },
  nobodyFenced: { ko: '정상 노드는 펜싱되지 않음', en: 'No healthy node is fenced' },
  quorum: { ko: '쿼럼 유지', en: 'The cluster has quorum' },
  rejoins: (machines: readonly string[]) => ({
    ko: `${list(machines)} 재합류`,
    en: `${list(machines)} ${machines.length > 1 ? 'rejoin' : 'rejoins'}`,
  }),
  online: { ko: '모든 노드 온라인', en: 'Every node is online' },
  resources: { ko: '모든 리소스 실행', en: 'Every resource runs' },
  neededResources: { ko: '필요한 리소스 실행', en: 'The resources that are needed run' },
  deviceVotes: { ko: '쿼럼 장치가 투표에 참여', en: 'The quorum device votes' },
  called: (name: string) => ({ ko: `이름이 ${name}인 리소스 있음`, en: `A resource is called ${name}` }),
  added: { ko: '새 리소스 실행', en: 'The new resources run' },
  quorumOption: (option: string) => ({ ko: `${option} 옵션 적용`, en: `${option} is in force` }),
  cleaned: { ko: '실패 기록 없음', en: 'No failed action is listed' },
  fenceable: { ko: '모든 노드 펜싱 가능', en: 'Every node can be fenced' },
  takesOver: (name: Translated) => ({
    ko: `모든 노드에서 ${name.ko} 인수 가능`,
    en: `${name.en} can move to every node`,
  }),
  movesOnlyTo: (name: Translated, machines: readonly string[]) => ({
    ko: `${list(machines)}에서만 ${name.ko} 인수 가능`,
    en: `${name.en} can run only on ${list(machines)}`,
  }),
  mirrored: { ko: '미러 동기화', en: 'The mirror is in sync' },
  synchronous: { ko: '두 디스크에 기록한 뒤 쓰기 완료', en: 'Writes wait for both disks' },
  disks: { ko: '모든 노드에 iSCSI 디스크 연결', en: 'Every node has its iSCSI disks' },
  data: { ko: '기존 데이터 보존', en: 'The data is kept' },
  writes: { ko: '저장한 파일 유실 없음', en: 'No saved file is lost' },
  holdsAtLeast: (volume: string, size: string) => ({
    ko: `${volume} 용량 ${size} 이상`,
    en: `${volume} holds at least ${size}`,
  }),
  hasLine: (machines: readonly string[], path: string, line: string) => ({
    ko: `${list(machines)}의 ${path} 파일에 “${line}” 줄 있음`,
    en: `On ${list(machines)}, ${path} has the line “${line}”`,
  }),
  lacksLine: (machines: readonly string[], path: string, line: string) => ({
    ko: `${list(machines)}의 ${path} 파일에 “${line}” 줄 없음`,
    en: `On ${list(machines)}, ${path} lacks the line “${line}”`,
  }),
  approved: (names: readonly string[]) => ({
    ko: `승인된 설정을 그대로 유지: ${list(names)}`,
    en: `The approved settings stay as they are: ${list(names)}`,
  }),
  reviewed: { ko: '구성 검토 통과', en: 'The configuration passes the review' },
  noWeakness: { ko: '펜싱 끄기 같은 새 약점 없음', en: 'No new weakness, such as fencing off' },
};

export const OUTCOMES = {
  bothOff: { ko: '두 노드 모두 꺼짐', en: 'Both nodes go off' },
  twoHolders: { ko: '두 노드에서 동시 실행', en: 'Runs on two nodes' },
  staysDown: { ko: '서비스 중단 지속', en: 'The service stays down' },
  downBefore: { ko: '장애 전부터 중단', en: 'Down before the fault' },
  noQuorum: { ko: '쿼럼 상실', en: 'No quorum' },
  hasQuorum: { ko: '쿼럼 유지', en: 'Quorum is kept' },
  runsWithoutQuorum: { ko: '쿼럼 없이 계속 실행', en: 'Runs without quorum' },
  stopsWithoutQuorum: { ko: '쿼럼이 없어 중지', en: 'Stops without quorum' },
  impossible: { ko: '일으킬 수 없는 장애', en: "Can't be tried here" },
  movesBack: { ko: '원래 노드로 돌아감', en: 'Moves back' },
  neverLeaves: (machine: string) => ({ ko: `${machine}에서 옮겨 가지 않음`, en: `Never leaves ${machine}` }),
  staysPut: { ko: '옮겨 간 노드에 머묾', en: 'Stays where it is' },
  comesBack: { ko: '서비스 재개', en: 'The service comes back' },
  byChance: { ko: '결과가 우연에 달림', en: 'Ends by chance' },
  lostFile: { ko: '저장한 파일 유실', en: 'A saved file is lost' },
  goesOff: (machine: string) => ({ ko: `${machine} 꺼짐`, en: `${machine} goes off` }),
  staysOut: (machines: readonly string[]) => ({
    ko: `${list(machines)} 합류 못 함`,
    en: `${list(machines)} ${machines.length > 1 ? 'stay' : 'stays'} out`,
  }),
  keepsServing: (machine: string) => ({ ko: `${machine}에서 계속 서비스`, en: `${machine} keeps serving` }),
  backIn: (seconds: number) => ({ ko: `${seconds}초 중단 후 재개`, en: `Back after ${seconds} s of outage` }),
  endsOn: (machine: string) => ({ ko: `${machine}에서 실행`, en: `Runs on ${machine}` }),
  missing: (name: Translated) => ({ ko: `${name.ko} 중단`, en: `${name.en} is down` }),
  offline: { ko: '오프라인 노드 있음', en: 'A node is offline' },
  elsewhere: { ko: '다른 노드에서 실행', en: 'Runs on another node' },
  stopped: { ko: '없거나 멈춘 리소스 있음', en: 'A resource is missing or stopped' },
  noDeviceVote: { ko: '쿼럼 장치의 표 없음', en: "The quorum device doesn't vote" },
  unfenceable: { ko: '펜싱 안 됨', en: "Fencing doesn't work" },
  noTakeover: { ko: '인수 못 하는 노드 있음', en: "A node can't take over" },
  otherNodes: { ko: '실행 가능한 노드가 다름', en: 'Too few or too many nodes can run it' },
  notMirrored: { ko: '미러 동기화 안 됨', en: 'The mirror is not in sync' },
  asynchronous: { ko: '비동기 복제', en: 'The mirror is asynchronous' },
  noDisk: { ko: '빠진 디스크 있음', en: 'A disk is missing' },
  noData: { ko: '없거나 읽을 수 없는 데이터 있음', en: 'Some data is missing' },
  findings: { ko: '검토에서 문제 발견', en: 'The review finds a weakness' },
  succeeds: { ko: '명령 성공', en: 'The command succeeds' },
  fails: { ko: '명령 실패', en: 'The command fails' },
  tooSmall: {
    ko: '볼륨이 없거나, 볼륨 또는 파일 시스템의 용량 부족',
    en: 'The volume is missing, or it or its file system is smaller',
  },
  works: { ko: '정상 동작', en: 'Works' },
  asSetUp: { ko: '설정한 그대로', en: 'As you set it up' },
  asBefore: { ko: '이전 설정', en: 'As they were' },
  changed: (count: number) => ({ ko: `${count}개 변경`, en: `${count} changed` }),
  isReference: { ko: '비교 기준', en: 'The reference' },
  noneNew: { ko: '새 약점 없음', en: 'No new weakness' },
  allowed: (count: number) => ({ ko: `약점 ${count}개 남음`, en: `${count} left, and allowed` }),
};

export const FAULTS = {
  linkCut: { ko: '노드 사이 링크 단절', en: 'The link is cut' },
  whileServing: (fault: Translated, machine: string) => ({
    ko: `${machine}에서 서비스 중에 ${fault.ko}`,
    en: `${fault.en} while ${machine} serves`,
  }),
  cutOff: (machines: readonly string[]) => ({
    ko: `${list(machines)} 고립`,
    en: `${list(machines)} ${machines.length > 1 ? 'are' : 'is'} cut off`,
  }),
  isolated: (machines: readonly string[]) => ({
    ko: `${list(machines)} 네트워크 연결 끊김`,
    en: `${list(machines)} ${machines.length > 1 ? 'lose' : 'loses'} the network`,
  }),
  twoOff: (first: string, second: string) => ({
    ko: `${first}, ${second} 차례로 전원 차단`,
    en: `${first} and then ${second} lose power`,
  }),
  dies: (name: string) => ({ ko: `${name} 강제 종료`, en: `${name} dies` }),
  returns: (machine: string) => ({ ko: `${machine} 스탠바이 후 복귀`, en: `${machine} returns from standby` }),
  restart: { ko: '전체 재시작', en: 'All machines restart' },
  restartByHand: {
    ko: '전체 재시작 후 클러스터 수동 시작',
    en: 'All machines restart, and the cluster is started by hand',
  },
  fencingFails: (machine: string) => ({
    ko: `펜싱이 안 되는 ${machine} 멈춤`,
    en: `${machine} freezes and its fencing fails`,
  }),
};
