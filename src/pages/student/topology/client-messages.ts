import type { Catalog } from '../../../text/translated';

const en = {
  name: 'Client',
  about: (machine: string) => `A client on ${machine} that keeps trying this address`,
  answers: (machine: string) => `${machine} answers.`,
  connects: (machine: string) => `${machine} accepts connections.`,
  pings: (machine: string) => `${machine} answers a ping.`,
  unverified: 'Whether the service answers is unknown.',
  stalled: 'Commits would have to wait.',
  failures: {
    'no-answer': 'Nobody answers.',
    'not-running': 'The service is not running.',
    'http-error': 'The server returns errors.',
    'other-content': 'The server returns the wrong page.',
    'no-export': 'The share is not exported.',
    guest: 'The guest is down.',
    storage: 'The server has lost its disk.',
    locks: 'The server is waiting for DLM locks.',
  },
  downFor: (time: string) => `The outage began ${time} ago.`,
  conflict: (count: number) => `${count} nodes have this address.`,
  plannedStop: (time: string) => `The planned stop took ${time}.`,
  lastOutage: (time: string) => `The last outage took ${time}.`,
};

const ko: typeof en = {
  name: '클라이언트',
  about: (machine) => `${machine}에서 이 주소로 계속 접속을 시도하는 클라이언트`,
  answers: (machine) => `${machine}에서 응답합니다.`,
  connects: (machine) => `${machine}에 연결됩니다.`,
  pings: (machine) => `${machine}에서 ping에 응답합니다.`,
  unverified: '서비스가 응답하는지는 알 수 없습니다.',
  stalled: '지금 커밋하면 대기하게 됩니다.',
  failures: {
    'no-answer': '응답이 없습니다.',
    'not-running': '서비스가 실행 중이 아닙니다.',
    'http-error': '서버가 오류를 반환합니다.',
    'other-content': '서버가 다른 페이지를 반환합니다.',
    'no-export': '공유된 디렉터리가 없습니다.',
    guest: '게스트가 응답하지 않습니다.',
    storage: '서버가 디스크에 접근하지 못합니다.',
    locks: '서버가 DLM 잠금을 기다립니다.',
  },
  downFor: (time) => `${time} 전에 중단되었습니다.`,
  conflict: (count) => `노드 ${count}대가 이 주소를 사용합니다.`,
  plannedStop: (time) => `계획에 따라 ${time} 동안 중단되었습니다.`,
  lastOutage: (time) => `마지막 중단은 ${time} 동안 이어졌습니다.`,
};

export const clientMessages: Catalog<typeof en> = { en, ko };
