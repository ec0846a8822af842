import type { Catalog } from '../text/translated';
import type { PresetName } from './fault';

interface Label {
  readonly name: string;
  /** A one-sentence description. */
  readonly what: string;
}

/** Names and descriptions of the presets, for menus. */
export const presetMessages: Readonly<Record<PresetName, Catalog<Label>>> = {
  isolate: {
    en: { name: 'Isolate one node', what: 'Cuts this node off from the others on the cluster network.' },
    ko: { name: '노드 하나 고립', what: '이 노드를 클러스터 네트워크에서 분리합니다.' },
  },
  halves: {
    en: {
      name: 'Split into halves',
      what: 'Divides the cluster network into two halves that cannot reach each other.',
    },
    ko: { name: '반으로 분리', what: '클러스터 네트워크가 서로 통신하지 못하는 두 쪽으로 나뉩니다.' },
  },
  'one-way': {
    en: { name: 'One-way link', what: 'This node still hears the others, but they no longer hear it.' },
    ko: {
      name: '한 방향 단절',
      what: '이 노드는 패킷을 받지만, 보내는 패킷은 다른 노드에 닿지 않습니다.',
    },
  },
  flapping: {
    en: { name: 'Flapping link', what: 'This node’s cluster link keeps going down for 4 seconds and up for 10.' },
    ko: { name: '링크 플래핑', what: '이 노드의 링크가 4초 끊겼다가 10초 연결되기를 되풀이합니다.' },
  },
  'fence-race': {
    en: { name: 'Fence race', what: 'Cuts only the link between two nodes, so each may try to fence the other.' },
    ko: { name: '펜스 레이스', what: '두 노드 사이의 연결만 끊깁니다. 서로 상대를 펜싱하려 할 수 있습니다.' },
  },
  'slow-disk': {
    en: {
      name: 'Slow disk',
      what: 'Resource operations on this node take 30 seconds longer and may time out.',
    },
    ko: { name: '느린 디스크', what: '이 노드의 리소스 작업이 30초씩 더 걸려 타임아웃될 수 있습니다.' },
  },
  random: {
    en: { name: 'Random fault', what: 'Find out for yourself what has failed. It is the same for everyone today.' },
    ko: {
      name: '무작위 장애',
      what: '어떤 장애인지 직접 진단해 보십시오. 같은 날에는 누구에게나 같은 장애가 나옵니다.',
    },
  },
};
