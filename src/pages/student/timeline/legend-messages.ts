import type { Catalog } from '../../../text/translated';
import type { BarKind } from '../../../views/account/lanes/lane-view';
import type { MarkType } from './lane-model';

interface LegendMessages {
  /** The colours of the bars. */
  readonly bars: readonly (readonly [BarKind, string])[];
  readonly blank: string;
  readonly lines: Record<'danger' | 'dc', string>;
  readonly marks: Record<MarkType, string>;
}

export const legendMessages: Catalog<LegendMessages> = {
  en: {
    bars: [
      ['serving', 'runs a service'],
      ['token', 'waits'],
      ['fence-agent', 'fences a node'],
      ['down', 'outage or harm'],
      ['inquorate', 'no quorum, or not in the cluster'],
      ['paused', 'paused'],
      ['off', 'off'],
    ],
    blank: 'blank before a reload: service not recorded',
    lines: {
      danger: 'split brain',
      dc: 'DC',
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
    bars: [
      ['serving', '서비스 실행'],
      ['token', '대기'],
      ['fence-agent', '다른 노드를 펜싱'],
      ['down', '중단 또는 손상'],
      ['inquorate', '쿼럼 없음 또는 클러스터 밖'],
      ['paused', '멈춤'],
      ['off', '꺼짐'],
    ],
    blank: '새로 고침 전의 빈 구간: 서비스 기록 없음',
    lines: {
      danger: '스플릿 브레인',
      dc: 'DC',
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
