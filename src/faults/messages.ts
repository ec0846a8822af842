import type { PresetName } from './fault';

interface Label {
  readonly name: string;
  /** A one-sentence description. */
  readonly what: string;
}

type Bilingual = Readonly<Record<'en' | 'ko', Label>>;

/** Names and descriptions of the presets, for menus. */
export const presetMessages: Readonly<Record<PresetName, Bilingual>> = {
  isolate: {
    en: { name: 'Isolate one node', what: 'No packet of the cluster passes between one node and the others.' },
    ko: { name: '노드 하나 고립', what: '한 노드와 나머지 노드 사이에 클러스터 패킷이 오가지 못합니다.' },
  },
  halves: {
    en: { name: 'Split into halves', what: 'The cluster network falls into two halves that don’t hear each other.' },
    ko: { name: '반으로 분리', what: '클러스터 네트워크가 서로 통신하지 못하는 두 쪽으로 나뉩니다.' },
  },
  'one-way': {
    en: { name: 'One-way link', what: 'One node hears the others, and they don’t hear it.' },
    ko: {
      name: '한 방향 단절',
      what: '한 노드는 다른 노드의 패킷을 받지만, 다른 노드는 그 노드의 패킷을 받지 못합니다.',
    },
  },
  flapping: {
    en: { name: 'Flapping link', what: 'One node’s link is down for 4 seconds and up for 10, again and again.' },
    ko: { name: '링크 플래핑', what: '한 노드의 링크가 4초 끊겼다가 10초 연결되기를 되풀이합니다.' },
  },
  'fence-race': {
    en: { name: 'Fence race', what: 'Two nodes lose each other and nothing else: each may have the other fenced.' },
    ko: { name: '펜싱 경쟁', what: '두 노드 사이의 연결만 끊깁니다. 서로 상대를 펜싱하려 할 수 있습니다.' },
  },
  'slow-disk': {
    en: {
      name: 'Slow disk',
      what: 'What resource agents do on one node takes 30 seconds longer: operations time out.',
    },
    ko: { name: '느린 디스크', what: '한 노드에서 리소스 에이전트의 작업이 30초씩 더 걸려 시간 제한을 넘깁니다.' },
  },
  random: {
    en: { name: 'Fault of the day', what: 'One fault that a number chooses: the same number, the same fault.' },
    ko: { name: '오늘의 장애', what: '번호가 장애 하나를 고릅니다. 번호가 같으면 장애도 같습니다.' },
  },
};
