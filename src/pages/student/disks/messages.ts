import type { Catalog } from '../../messages/catalog';

const en = {
  disks: 'Shared disks',
  disk: (name: string) => `Disk ${name}`,
  more: (count: number) => `${count} more disks`,
  servedBy: (machine: string) => `lies on ${machine}`,
  unserved: 'no target serves it now',
  contents: 'What lies on it',
  viewers: 'Who sees what',
  nobody: 'No machine sees it. Give it a LUN and an ACL, then log in or rescan with iscsiadm.',
  blank: 'empty',
  damaged: 'damaged',
  dirty: 'not synced',
  key: 'key',
  holder: 'holds the reservation',
  stale: 'Its kernel has an older partition table. partprobe reads the present one.',
  access: {
    attached: 'attached',
    mounted: 'mounted',
    waiting: 'I/O waits',
    fenced: 'fenced: writes are refused',
    lost: 'I/O fails',
  },
};

const ko: typeof en = {
  disks: '공유 디스크',
  disk: (name) => `디스크 ${name}`,
  more: (count) => `디스크 ${count}개 더`,
  servedBy: (machine) => `${machine}에 있음`,
  unserved: '지금은 제공하는 타깃이 없음',
  contents: '디스크에 있는 내용',
  viewers: '각 머신이 보는 내용',
  nobody: '이 디스크를 보는 머신이 없습니다. LUN과 ACL을 만든 뒤 iscsiadm으로 로그인하거나 다시 스캔합니다.',
  blank: '비어 있음',
  damaged: '손상됨',
  dirty: '아직 기록되지 않음',
  key: '키',
  holder: '예약 보유',
  stale: '커널이 예전 파티션 테이블을 가지고 있습니다. partprobe로 다시 읽습니다.',
  access: {
    attached: '연결됨',
    mounted: '마운트됨',
    waiting: 'I/O 대기',
    fenced: '펜싱됨: 쓰기 거부',
    lost: 'I/O 실패',
  },
};

export const diskMessages: Catalog<typeof en> = { en, ko };
