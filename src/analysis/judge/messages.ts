import type { Translated } from '../../text/translated';
import type { Problem } from './problem';

export const endpointText = (address: string, port: number | null): string =>
  port === null ? address : `${address.includes(':') ? `[${address}]` : address}:${port}`;

/** In the words that curl and ping print, which a learner will see when trying the same. */
const SILENCE = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  'no-route': 'No route to host',
  prohibited: 'No route to host',
  'network-unreachable': 'Network is unreachable',
  silent: 'Operation timed out',
  closed: 'Empty reply from server',
};

const GUEST_STATES = {
  booting: { ko: '아직 부팅 중입니다', en: 'is still booting' },
  stopping: { ko: '종료 중입니다', en: 'is shutting down' },
  rebooting: { ko: '재부팅 중입니다', en: 'is rebooting' },
  paused: { ko: '일시 정지되어 있습니다', en: 'is paused' },
  unbootable: { ko: '디스크에서 운영 체제를 찾지 못했습니다', en: 'finds no operating system on its disk' },
  failed: {
    ko: '손상이나 I/O 오류 때문에 디스크를 쓰지 못합니다',
    en: "can't use its disk, which is damaged or gave I/O errors",
  },
};

/** What a client experiences, as a sentence. */
export function problemText(problem: Problem): Translated {
  switch (problem.kind) {
    case 'not-running':
      return {
        ko: `클라이언트가 접근할 수 있는 노드에서 ${problem.resource} 리소스가 실행되고 있지 않습니다.`,
        en: `${problem.resource} isn't running on a node that clients can reach.`,
      };
    case 'no-answer': {
      const at = endpointText(problem.address, problem.port);
      return {
        ko: `${at}에서 응답이 없습니다(${SILENCE[problem.how]}).`,
        en: `A client gets no answer at ${at} (${SILENCE[problem.how]}).`,
      };
    }
    case 'http-error':
      return {
        ko: `${problem.machine} 노드가 ${problem.url} 요청에 HTTP ${problem.status} 오류로 응답합니다.`,
        en: `${problem.machine} answers ${problem.url} with HTTP error ${problem.status}.`,
      };
    case 'other-content':
      return {
        ko: `${problem.machine} 노드가 ${problem.url}에서 이전과 다른 내용을 제공합니다.`,
        en: `${problem.machine} serves a different page at ${problem.url} than clients got before.`,
      };
    case 'no-export':
      return {
        ko: `${problem.machine} 노드의 NFS 서버(${problem.address})가 클라이언트에 필요한 공유를 제공하지 않습니다.`,
        en: `The NFS server on ${problem.machine} (${problem.address}) doesn't offer clients the exports they need.`,
      };
    case 'guest':
      return {
        ko: `${problem.machine}의 ${problem.domain} 게스트가 ${GUEST_STATES[problem.state].ko}.`,
        en: `The guest ${problem.domain} on ${problem.machine} ${GUEST_STATES[problem.state].en}.`,
      };
    case 'storage':
      if (problem.isRefused)
        return {
          ko: `${problem.directory} 파일 시스템의 디스크가 ${problem.machine} 노드의 쓰기를 거부합니다. 디스크에 SCSI 예약이 걸려 있는데 이 노드에는 그 키가 없습니다.`,
          en: `The disk of ${problem.directory} refuses writes from ${problem.machine}, which has no key for its SCSI reservation.`,
        };
      if (problem.awaitsLocks)
        return {
          ko: `${problem.machine} 노드에서 ${problem.directory} 파일 시스템이 DLM 잠금을 기다립니다. 쿼럼이 있고 장애 노드가 펜싱되어야 잠금이 복구됩니다.`,
          en: `${problem.directory} waits for DLM locks on ${problem.machine}. They are recovered only with quorum, after any failed node is fenced.`,
        };
      return {
        ko: `${problem.machine} 노드에서 ${problem.directory} 파일 시스템의 디스크 I/O가 멈추거나 실패합니다. 캐시에 남은 파일은 아직 제공될 수 있습니다.`,
        en: `Disk I/O for ${problem.directory} hangs or fails on ${problem.machine}. Files in its cache may still be served.`,
      };
  }
}

export const lostFilesText = (service: string, count: number): Translated => ({
  ko: `${service} 서비스에서 디스크에 기록이 끝난 파일 ${count}개가 사라졌습니다.`,
  en: `${service} has lost ${count === 1 ? 'a file' : `${count} files`} that the disk had confirmed.`,
});
