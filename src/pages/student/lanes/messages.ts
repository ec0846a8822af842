import type { Catalog } from '../../../text/translated';
import type { Harm } from '../../../views/account/account-view';
import type { BarKind } from '../../../views/account/lanes/lane-view';

const en = {
  service: 'service',
  /** A timeout goes by the name of its setting. */
  bar: {
    down: 'down',
    reset: 'reset',
    off: 'off',
    watchdog: 'watchdog',
    crashed: 'crashed',
    paused: 'paused',
    booting: 'boot',
    'fence-delay': 'delay',
    'self-fence': 'watchdog wait',
    msgwait: 'msgwait',
    'fence-agent': 'fencing',
    qnetd: 'stale vote',
    token: 'token',
    consensus: 'consensus',
    qdevice: 'qdevice',
    'last-man': 'last_man_standing',
    election: 'DC election',
    monitor: 'monitor interval',
    dampen: 'dampen',
    lease: 'expire',
    vrrp: 'master down',
    iscsi: 'replacement_timeout',
    grace: 'grace',
    inquorate: 'no quorum',
    outside: 'no cluster',
  } satisfies Record<Exclude<BarKind, 'harm' | 'serving'>, string>,
  harm: {
    'lost-writes': 'writes lost',
    stranded: 'commits lost',
    diverged: 'copies differ',
    'mounted-twice': 'two writers',
    'active-twice': 'runs twice',
    'ticket-twice': 'two tickets',
  } satisfies Record<Harm['kind'], string>,
  serving: 'runs the service',
  on: (machine: string) => `on ${machine}`,
  seconds: (seconds: number) => `${seconds} s`,
  timed: (name: string, length: string) => `${name} ${length}`,
};

export type LaneMessages = typeof en;

const ko: LaneMessages = {
  service: '서비스',
  bar: {
    down: '중단',
    reset: '리셋',
    off: '꺼짐',
    watchdog: '워치독',
    crashed: '커널 패닉',
    paused: '멈춤',
    booting: '부팅',
    'fence-delay': '지연',
    'self-fence': '워치독 대기',
    msgwait: 'msgwait',
    'fence-agent': '펜싱',
    qnetd: '남아 있는 표',
    token: '토큰',
    consensus: 'consensus',
    qdevice: 'qdevice',
    'last-man': 'last_man_standing',
    election: 'DC 선출',
    monitor: '모니터 주기',
    dampen: 'dampen',
    lease: 'expire',
    vrrp: '마스터 대기',
    iscsi: 'replacement_timeout',
    grace: '유예 기간',
    inquorate: '쿼럼 없음',
    outside: '클러스터 밖',
  },
  harm: {
    'lost-writes': '쓰기 유실',
    stranded: '커밋 유실',
    diverged: '사본 불일치',
    'mounted-twice': '동시 쓰기',
    'active-twice': '중복 실행',
    'ticket-twice': '티켓 중복',
  },
  serving: '서비스 실행',
  on: (machine) => `${machine}에서 실행`,
  seconds: (seconds) => `${seconds}초`,
  timed: (name, length) => `${name} ${length}`,
};

export const laneMessages: Catalog<LaneMessages> = { en, ko };
