import type { Catalog } from '../../../text/translated';
import type { MarkType, NodeState } from './lane-model';

interface LegendMessages {
  readonly lines: Record<NodeState | 'danger' | 'outage' | 'dc', string>;
  readonly marks: Record<MarkType, string>;
}

export const legendMessages: Catalog<LegendMessages> = {
  en: {
    lines: {
      quorate: 'quorate',
      blocked: 'no quorum',
      danger: 'split brain',
      outage: 'service down',
      dc: 'DC',
      running: 'not in a cluster',
      booting: 'booting',
      frozen: 'frozen',
      off: 'off',
    },
    marks: {
      fault: 'fault',
      token: 'token lost',
      members: 'membership',
      fence: 'fencing',
      unfence: 'unfencing',
      started: 'started',
      promoted: 'promoted',
      stopped: 'stopped',
      failed: 'failed',
      danger: 'data at risk',
      ticket: 'ticket',
      command: 'command',
    },
  },
  ko: {
    lines: {
      quorate: '쿼럼 있음',
      blocked: '쿼럼 없음',
      danger: '스플릿 브레인',
      outage: '서비스 중단',
      dc: 'DC',
      running: '클러스터 밖',
      booting: '부팅 중',
      frozen: '멈춤',
      off: '꺼짐',
    },
    marks: {
      fault: '장애',
      token: '토큰 유실',
      members: '멤버십',
      fence: '펜싱',
      unfence: '언펜싱',
      started: '시작',
      promoted: '승격',
      stopped: '중지',
      failed: '실패',
      danger: '데이터 손상 위험',
      ticket: '티켓',
      command: '명령',
    },
  },
};
