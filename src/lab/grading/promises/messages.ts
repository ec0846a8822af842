import { inBoth, type Translated } from '../../../text/translated';

const sequence = (steps: readonly Translated[]) =>
  inBoth((language) => steps.map((step) => step[language]).join(' → '));

export const MESSAGES = {
  // The steps of a trial.
  sequence,
  restart: { ko: '모든 머신 재시작', en: 'all machines restart' },
  recovery: { ko: '장애 해제와 복구', en: 'the fault is repaired' },
  move: (service: string, machine: string) => ({
    ko: `${machine} 노드로 ${service} 이동`,
    en: `${service} is moved to ${machine}`,
  }),
  killed: (id: string, machine: string) => ({
    ko: `${machine}에서 ${id} 강제 종료`,
    en: `${id} is killed on ${machine}`,
  }),
  search(kinds: readonly Translated[]) {
    const { ko, en } = sequence(kinds);
    return { ko: `여러 시점 탐색(${ko})`, en: `search over timings (${en})` };
  },

  // Verdicts.
  kept(tried: readonly Translated[]) {
    const { ko, en } = tried[0] as Translated;
    return tried.length === 1
      ? { ko: `“${ko}” 상황을 견뎠습니다.`, en: `Your work survived “${en}”.` }
      : {
          ko: `“${ko}” 등 시도한 상황을 모두 견뎠습니다.`,
          en: `Your work survived everything that was tried, beginning with “${en}”.`,
        };
  },
  longestOutage: (seconds: number) => ({
    ko: `장애로 인한 가장 긴 중단은 ${seconds.toFixed(1)}초였습니다.`,
    en: `The longest outage after a fault was ${seconds.toFixed(1)} s.`,
  }),
  beforeAnyFault: { ko: '장애는 주입하지 않았습니다.', en: 'No fault was injected.' },
  rareMonitors: {
    ko: '간격이나 시작 지연이 5분 이상인 모니터는 기다리지 않고 앞당겨 실행했습니다.',
    en: 'Monitors with an interval or start delay of five minutes or more were run early.',
  },

  // What was seen.
  overdue: (seconds: number) => ({
    ko: `서비스가 ${seconds}초 넘게 중단되었습니다.`,
    en: `The service was down for more than ${seconds} s.`,
  }),
  monitorDelayed: (resource: string, machine: string, seconds: number) => ({
    ko: `${machine}의 ${resource} 모니터는 start-delay가 ${seconds}초여서 아직 실행되지 않은 상태였습니다.`,
    en: `The monitor of ${resource} on ${machine} had not run yet, because its start-delay is ${seconds} s.`,
  }),
  bondUnmonitored: (bond: string, machine: string) => ({
    ko: `${machine}의 ${bond} 인터페이스는 miimon이 0이어서 링크가 끊겨도 알아채지 못합니다.`,
    en: `${bond} on ${machine} doesn't notice a lost link, because its miimon is 0.`,
  }),
  noPage: { ko: '클라이언트가 받을 수 있는 페이지가 없습니다.', en: 'Clients get no page at all.' },
  pageGone: { ko: '실습을 시작할 때는 제공되던 페이지입니다.', en: 'That page was served when the lab began.' },
  serverGone: (endpoint: string) => ({
    ko: `실습을 시작할 때 ${endpoint}에 있던 서버가 없습니다. 이 주소는 ping에만 응답합니다.`,
    en: `The server that was at ${endpoint} when the lab began is gone. The address only answers pings.`,
  }),
  takenDown: (machine: string) => ({
    ko: `${machine} 노드가 펜싱되거나 리셋되었습니다.`,
    en: `${machine} was fenced or reset.`,
  }),
  noQuorum: { ko: '쿼럼을 가진 파티션이 없습니다.', en: 'No partition has quorum.' },
  twoQuorums: { ko: '여러 파티션이 동시에 쿼럼을 가집니다.', en: 'Several partitions have quorum at once.' },
  nobodyFenced: { ko: '펜싱된 노드가 없습니다.', en: 'No node was fenced.' },
  otherDevice: (machine: string, device: string, wanted: string) => ({
    ko: `${wanted} 대신 ${device} 장치가 ${machine} 노드를 펜싱했습니다.`,
    en: `${machine} was fenced by ${device}, not by ${wanted}.`,
  }),
  notRejoined: (machine: string) => ({
    ko: `${machine} 노드가 제한 시간 안에 클러스터에 스스로 합류하지 못합니다.`,
    en: `${machine} doesn't rejoin the cluster by itself in the time allowed.`,
  }),
  notEnabled: (machine: string) => ({
    ko: `${machine} 노드가 부팅할 때 클러스터를 시작하지 않습니다(pcs cluster enable).`,
    en: `${machine} doesn't start the cluster at boot (pcs cluster enable).`,
  }),
  noLongerMoves: (service: string, machine: string) => ({
    ko: `${machine} 노드가 ${service} 서비스를 더 이상 넘겨받지 못합니다.`,
    en: `${machine} can no longer take over ${service}.`,
  }),
  goalLost: ({ ko, en }: Translated) => ({
    ko: `다음 목표가 더 이상 충족되지 않습니다: “${ko}”`,
    en: `This goal is no longer met: “${en}”`,
  }),

  lostInRestart: { ko: '재시작 직후의 상태:', en: 'Right after the restart:' },

  // What the test could not do.
  noService: (name: string) => ({
    ko: `클러스터에 활성화된 ${name} 서비스가 없습니다.`,
    en: `The cluster has no enabled service ${name}.`,
  }),
  noWrites: (name: string) => ({
    ko: `${name} 서비스에 쓸 수 있는 클라이언트가 없어 판정하지 못했습니다.`,
    en: `The outcome could not be judged, because no client can write to ${name}.`,
  }),
  nothingToHit: ({ ko, en }: Translated) => ({
    ko: `이 클러스터에는 “${ko}” 장애를 일으킬 대상이 없습니다.`,
    en: `This cluster has nothing on which to try the fault “${en}”.`,
  }),
  impossible: { ko: '테스트가 장애를 주입하지 못했습니다.', en: 'The test could not inject its fault.' },
  notRebuilt: (machine: string) => ({
    ko: `리소스의 복제 설정으로는 ${machine} 노드를 스탠바이로 재구축할 수 없습니다.`,
    en: `${machine} can't be rebuilt as a standby with the resource's replication settings.`,
  }),
  stepFailed: (machine: string, error: string) => ({
    ko: `테스트가 ${machine}에서 실행한 명령이 실패했습니다: “${error}”`,
    en: `The test's own command failed on ${machine}: “${error}”`,
  }),
  unfinished: { ko: '테스트를 끝내지 못했습니다.', en: 'The test could not finish.' },
};
