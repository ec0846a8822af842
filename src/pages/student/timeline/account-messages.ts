import type { Catalog } from '../../../text/translated';
import type { FencingResult, Harm, Outcome } from '../../../views/account/account-view';

type Harms = Record<Harm['kind'], (subjects: string, count?: number) => string>;
type Fencings = Record<FencingResult['state'], (machine: string) => string>;

const en = {
  outcome: {
    harmed: 'Data at risk',
    down: 'Down, but no data harmed',
    unprotected: 'Not protected',
    pending: 'Still waiting',
    unknown: 'Outage unknown',
    recovered: 'Recovered safely',
    unaffected: 'Safe',
  } satisfies Record<Outcome, string>,
  dataLost: 'Data lost',
  harm: {
    'lost-writes': (services, count) =>
      `${services} lost ${count ?? 'some'} confirmed ${count === 1 ? 'write' : 'writes'}`,
    stranded: (machine, count) =>
      `${count ?? 'some'} ${count === 1 ? 'commit' : 'commits'} on ${machine} never reached the new primary`,
    diverged: (volumes) => `the copies of ${volumes} diverged`,
    'mounted-twice': (disks) => `two nodes wrote to ${disks} at once`,
    'active-twice': (ids) => `${ids} ran on two nodes at once`,
    'ticket-twice': (tickets) => `two sites held ${tickets}`,
  } satisfies Harms as Harms,
  fencing: {
    pending: (machine) => `${machine} is being fenced`,
    done: (machine) => `${machine} was fenced`,
    failed: (machine) => `fencing ${machine} failed`,
    missed: (machine) => `the fencing missed ${machine}`,
    confirmed: (machine) => `${machine} was declared off by hand`,
  } satisfies Fencings as Fencings,
  noOutage: 'no outage',
  back: (time: string) => `back after ${time}`,
  stillDown: (services: string, time: string) => `${services || 'a service'} still down after ${time}`,
  unaffected: 'The service stayed up.',
  waited: (time: string, outages: number) =>
    outages > 1 ? `Clients had ${outages} outages, of up to ${time}.` : `Clients waited ${time}.`,
  unfencedStart: 'The old node was not fenced before the takeover, so nothing stops either side.',
  twoCopies: 'Neither copy knows of the other, so one must be stopped.',
  diverged: 'The copies can’t be merged. An administrator must choose whose changes to discard.',
  checkData: 'check the data',
};

const ko: typeof en = {
  outcome: {
    harmed: '데이터 손상 위험',
    down: '데이터 손상 없이 중단',
    unprotected: '보호되지 않음',
    pending: '아직 대기 중',
    unknown: '중단 시간 알 수 없음',
    recovered: '안전하게 복구',
    unaffected: '안전',
  },
  dataLost: '데이터 유실',
  harm: {
    'lost-writes': (services, count) => `${services}의 확정된 쓰기 ${count ? `${count}건이` : '일부가'} 유실되었습니다`,
    stranded: (machine, count) => `${machine}의 커밋 ${count ? `${count}건이` : '일부가'} 새 프라이머리에 없습니다`,
    diverged: (volumes) => `${volumes} 사본이 서로 달라졌습니다`,
    'mounted-twice': (disks) => `두 노드가 ${disks}에 동시에 기록했습니다`,
    'active-twice': (ids) => `두 노드에서 ${ids} 리소스가 중복 실행되었습니다`,
    'ticket-twice': (tickets) => `두 사이트가 ${tickets} 티켓을 함께 가졌습니다`,
  },
  fencing: {
    pending: (machine) => `${machine} 펜싱 중`,
    done: (machine) => `${machine} 펜싱 성공`,
    failed: (machine) => `${machine} 펜싱 실패`,
    missed: (machine) => `${machine} 펜싱 효과 없음`,
    confirmed: (machine) => `${machine} 중지를 수동으로 확인`,
  },
  noOutage: '서비스 중단 없음',
  back: (time) => `${time} 뒤 복구`,
  stillDown: (services, time) => `${time} 뒤에도 ${services || '서비스'} 중단`,
  unaffected: '서비스는 중단되지 않았습니다.',
  waited: (time, outages) =>
    outages > 1 ? `서비스가 ${outages}번, 최대 ${time} 동안 중단되었습니다.` : `서비스가 ${time} 동안 중단되었습니다.`,
  unfencedStart: '이전 노드를 펜싱하지 않고 서비스를 넘겨받았으므로 어느 쪽도 멈추지 않습니다.',
  twoCopies: '양쪽이 서로를 모른 채 동작하므로 한쪽을 중지해야 합니다.',
  diverged: '두 사본은 합칠 수 없습니다. 어느 쪽의 변경 내용을 버릴지 관리자가 정해야 합니다.',
  checkData: '데이터를 확인해야 합니다',
};

export const accountMessages: Catalog<typeof en> = { en, ko };
