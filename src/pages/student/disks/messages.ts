import type { Catalog } from '../../../text/translated';

const en = {
  disks: 'Shared disks',
  disk: (name: string) => `Disk ${name}`,
  servedBy: (machine: string) => `served by ${machine}`,
  unserved: 'not served by any target',
  contents: 'Contents',
  viewers: 'As seen by each machine',
  nobody: 'No machine sees this disk. Create a LUN and an ACL for it, then log in or rescan with iscsiadm.',
  blank: 'nothing detected',
  damaged: 'damaged',
  dirty: 'has unwritten changes',
  rivalWriters: (machines: string) => `${machines} write to it at once.`,
  damage: { filesystem: 'The file system is damaged.', guest: 'The guest’s file system is damaged.' },
  lostFiles: (count: number, lines: string) =>
    `${count === 1 ? '1 file was' : `${count} files were`} overwritten${lines ? `: ${lines}` : '.'}`,
  detached: 'not connected',
  key: 'key',
  holder: 'holds the reservation',
  stale: 'The kernel still uses an older partition table. Run partprobe to read the current one.',
  access: {
    attached: 'attached',
    mounted: 'mounted',
    guest: 'disk in use by a guest',
    waiting: 'I/O blocked',
    refused: 'blocked from writing by a reservation',
    bounced: 'writes rejected',
    lost: 'I/O errors',
  },
};

const ko: typeof en = {
  disks: '공유 디스크',
  disk: (name) => `디스크 ${name}`,
  servedBy: (machine) => `${machine}에서 제공`,
  unserved: '제공하는 타깃 없음',
  contents: '디스크 내용',
  viewers: '머신별 인식 상태',
  nobody: '이 디스크를 인식한 머신이 없습니다. LUN과 ACL을 만든 뒤 iscsiadm으로 로그인하거나 다시 스캔하십시오.',
  blank: '인식된 내용 없음',
  damaged: '손상됨',
  dirty: '아직 기록되지 않음',
  rivalWriters: (machines) => `${machines}에서 동시에 쓰고 있습니다.`,
  damage: { filesystem: '파일 시스템이 손상되었습니다.', guest: '게스트의 파일 시스템이 손상되었습니다.' },
  lostFiles: (count, lines) => `파일 ${count}개가 덮어쓰여 사라졌습니다${lines ? `: ${lines}` : '.'}`,
  detached: '연결 없음',
  key: '키',
  holder: '예약 보유',
  stale: '커널이 이전 파티션 테이블을 사용하고 있습니다. partprobe로 다시 읽으십시오.',
  access: {
    attached: '연결됨',
    mounted: '마운트됨',
    guest: '게스트가 사용 중',
    waiting: 'I/O 대기',
    refused: '쓰기 차단됨 (SCSI 예약)',
    bounced: '쓰기 거부됨',
    lost: 'I/O 오류',
  },
};

export const diskMessages: Catalog<typeof en> = { en, ko };
