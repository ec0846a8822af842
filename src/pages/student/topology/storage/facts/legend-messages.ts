import type { Catalog } from '../../../../../text/translated';

const en = {
  title: 'Storage, in the overview',
  symbols: {
    used: 'A layer in use. A stack rises from the device, through multipath, partition and volume, to the mount.',
    present: 'A layer that is there, but idle',
    waiting: 'A layer whose writes wait, or are refused',
    inactive: 'A volume that is not activated, or a DRBD Secondary',
    barred: 'A volume whose group belongs to another machine',
    failed: 'A layer that has failed',
    directory: 'An exported directory on the machine’s local disk',
    files: 'The NFS clients’ files are here.',
    session: 'An iSCSI session, an attached disk or an NFS mount',
    known: 'A target that is known, without a session',
    broken: 'A pulled cable or a broken session',
    writes: 'The machine can write this way.',
    queued: 'Writes wait.',
    refused: 'A login or a write is refused, or fails.',
    door: 'An ACL of the iSCSI target',
    owner: 'The volume group’s owner, by its system ID',
    key: 'A SCSI reservation key. An empty socket has none.',
    lock: 'The machine holds GFS2 locks.',
    held: 'The machine has failed, and the others wait for its locks.',
  },
};

const ko: typeof en = {
  title: '개요의 스토리지',
  symbols: {
    used: '사용 중인 계층. 맨 아래 장치부터 멀티패스, 파티션, 볼륨, 마운트 순으로 쌓입니다.',
    present: '있지만 사용하지 않는 계층',
    waiting: '쓰기가 대기하거나 거부되는 계층',
    inactive: '활성화하지 않은 볼륨 또는 DRBD Secondary',
    barred: '다른 머신이 소유한 볼륨 그룹의 볼륨',
    failed: '장애가 난 계층',
    directory: '머신의 로컬 디스크에서 내보낸 디렉터리',
    files: 'NFS 클라이언트의 파일이 여기에 있습니다.',
    session: 'iSCSI 세션, 연결된 디스크 또는 NFS 마운트',
    known: '검색했지만 세션이 없는 타깃',
    broken: '뽑힌 케이블 또는 끊어진 세션',
    writes: '이 경로로 쓸 수 있습니다.',
    queued: '쓰기가 대기합니다.',
    refused: '로그인이나 쓰기가 거부되거나 실패합니다.',
    door: 'iSCSI 타깃의 ACL',
    owner: '시스템 ID로 정해지는 볼륨 그룹의 소유자',
    key: 'SCSI 예약 키. 빈 자리는 키가 없다는 뜻입니다.',
    lock: '머신이 GFS2 잠금을 갖고 있습니다.',
    held: '머신에 장애가 나서 다른 머신이 그 잠금을 기다립니다.',
  },
};

export const legendMessages: Catalog<typeof en> = { en, ko };
