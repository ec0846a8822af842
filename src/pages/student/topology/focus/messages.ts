import type { Catalog } from '../../../../text/translated';

const en = {
  belief: {
    alive: (node: string, peer: string) => `${node} believes that ${peer} is alive.`,
    silent: (node: string, peer: string) => `${node} hears nothing from ${peer}, and waits.`,
    dead: (node: string, peer: string) => `${node} believes that ${peer} is dead.`,
  },
  phase: { token: 'token', consensus: 'consensus' },
  paused: 'paused',
};

const ko: typeof en = {
  belief: {
    alive: (node, peer) => `${node} 노드는 ${peer} 노드가 살아 있다고 봅니다.`,
    silent: (node, peer) => `${node} 노드는 응답이 없는 ${peer} 노드를 기다립니다.`,
    dead: (node, peer) => `${node} 노드는 ${peer} 노드가 죽었다고 봅니다.`,
  },
  phase: { token: '토큰', consensus: 'consensus' },
  paused: '멈춤',
};

export const focusMessages: Catalog<typeof en> = { en, ko };
