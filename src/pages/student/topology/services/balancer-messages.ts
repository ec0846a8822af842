import type { Catalog } from '../../../../text/translated';

const en = {
  backend: 'backend',
  advert: 'advert',
  router: (address: string, state: string, priority: number) => `${state} for ${address}, priority ${priority}`,
  track: (name: string, hasFailed: boolean) => `The check ${name} ${hasFailed ? 'fails' : 'passes'}.`,
  proxy: (isRunning: boolean): string => (isRunning ? 'HAProxy is running.' : 'HAProxy is not running.'),
  listens: (isListening: boolean): string =>
    isListening ? 'This backend is listening.' : 'This backend is not listening.',
  hears: (node: string, master: string, isHeard: boolean) =>
    `${node} ${isHeard ? 'gets' : 'does not get'} the advertisements of ${master}.`,
  forwards: (proxy: string, backend: string, isUp: boolean) =>
    `HAProxy on ${proxy} counts ${backend} as ${isUp ? 'UP' : 'DOWN'}.`,
  spares: (proxy: string, backend: string) => `HAProxy on ${proxy} counts ${backend} as UP, but sends it no requests.`,
};

const ko: typeof en = {
  backend: '백엔드',
  advert: '광고',
  router: (address, state, priority) => `${address}의 ${state}, 우선순위 ${priority}`,
  track: (name, hasFailed) => `${name} 검사가 ${hasFailed ? '실패합니다' : '성공합니다'}.`,
  proxy: (isRunning) => (isRunning ? 'HAProxy가 실행 중입니다.' : 'HAProxy가 실행 중이 아닙니다.'),
  listens: (isListening) => (isListening ? '이 백엔드는 연결을 받습니다.' : '이 백엔드는 연결을 받지 않습니다.'),
  hears: (node, master, isHeard) => `${node} 노드가 ${master}의 광고를 ${isHeard ? '받습니다' : '받지 못합니다'}.`,
  forwards: (proxy, backend, isUp) => `${proxy}의 HAProxy는 ${backend} 노드를 ${isUp ? 'UP' : 'DOWN'} 상태로 봅니다.`,
  spares: (proxy, backend) => `${proxy}의 HAProxy는 ${backend} 노드를 UP 상태로 보지만 요청은 보내지 않습니다.`,
};

export const balancerMessages: Catalog<typeof en> = { en, ko };
