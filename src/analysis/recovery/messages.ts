import { joined, type Translated } from '../../text/translated';
import type { WaitKind } from './timers';
import type { Wait } from './waits';

/** The Korean is the object of 기다리다, with its particle. */
const AWAITED: Record<WaitKind, Translated> = {
  membership: { ko: '멤버십 변경을', en: 'a membership change' },
  quorum: { ko: '쿼럼 결정을', en: 'a decision on quorum' },
  fencing: { ko: '펜싱을', en: 'a fencing action' },
  controller: { ko: 'Pacemaker의 다음 결정을', en: "Pacemaker's next decision" },
  operation: { ko: '리소스 작업을', en: 'a resource operation' },
  startup: { ko: '클러스터 서비스 시작을', en: 'the start of a cluster service' },
  drbd: { ko: 'DRBD 연결 타임아웃을', en: "DRBD's connection timeout" },
  storage: { ko: '스토리지 타임아웃을', en: 'a storage timeout' },
  network: { ko: '예정된 네트워크 변경을', en: 'a timed change of the network' },
  unit: { ko: 'systemd 타이머를', en: 'a timer of systemd' },
  job: { ko: '예약 작업의 종료를', en: 'the end of a scheduled job' },
  monitor: { ko: '계속 실패하는 모니터의 다음 실행을', en: 'the next run of a monitor that keeps failing' },
  vrrp: { ko: 'VRRP 마스터 선출을', en: 'the election of a VRRP master' },
};

const UNNAMED: Translated = {
  ko: '타임아웃이나 지연 시간이 너무 길지 않은지 확인하십시오.',
  en: 'Look for a very long timeout or delay.',
};

const setBy = (setting: string): Translated => ({
  ko: `대기 시간은 ${setting} 설정으로 정해집니다.`,
  en: `Its length is set by ${setting}.`,
});

const unfinishedJob = (name: string): Translated => ({
  ko: `예약 작업(${name})이 한 시간이 지나도 끝나지 않아 결과를 판정하지 못했습니다.`,
  en: `The outcome could not be judged, because the job ${name} had not ended after an hour.`,
});

/** Why there is no verdict. */
export function pendingText({ kind, machine, subject, setting }: Wait): Translated {
  if (kind === 'job') return unfinishedJob(subject);
  return joined(
    {
      ko: `테스트가 끝날 때까지 ${machine} 노드가 ${AWAITED[kind].ko} 기다리고 있어 결과를 판정하지 못했습니다.`,
      en: `The outcome could not be judged, because ${AWAITED[kind].en} on ${machine} was still pending when the test ended.`,
    },
    setting ? setBy(setting) : UNNAMED,
  );
}

/** Why a cluster has not recovered in time. */
export const delayText = ({ kind, setting }: Wait): Translated =>
  joined(
    {
      ko: `클러스터가 아직 ${AWAITED[kind].ko} 기다리고 있어 제때 대응하지 못합니다.`,
      en: `The cluster doesn't react in time, because it is still waiting for ${AWAITED[kind].en}.`,
    },
    setting ? setBy(setting) : UNNAMED,
  );

export function lateRecoveryText(service: string, outageMs: number): Translated {
  const seconds = Math.ceil(outageMs / 1000);

  return {
    ko: `${service} 서비스가 5분을 넘겨 ${seconds}초 만에 복구됩니다.`,
    en: `${service} takes ${seconds} s to come back, which is more than five minutes.`,
  };
}

/** A wait that was seen, whether or not it is to blame. */
export const longWaitText = ({ kind, machine, setting }: Wait): Translated =>
  joined(
    {
      ko: `테스트 중에 ${machine} 노드가 ${AWAITED[kind].ko} 오래 기다렸습니다.`,
      en: `During the test, ${machine} waited a long time for ${AWAITED[kind].en}.`,
    },
    setting ? setBy(setting) : UNNAMED,
  );

/** What a finding depends on if the cluster might yet have recovered. */
export const pendingCaveat = ({ kind, machine }: Wait): Translated => ({
  ko: `테스트의 제한 시간. 끝날 때에도 ${machine} 노드가 ${AWAITED[kind].ko} 기다리고 있었습니다.`,
  en: `the test's time limit, since ${AWAITED[kind].en} on ${machine} was still pending`,
});
