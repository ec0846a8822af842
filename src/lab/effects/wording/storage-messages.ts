import { either, type Phrase, state, thing, valued, when } from './phrase';

export const STORAGE_PHRASES: readonly Phrase[] = [
  thing('disk *', ['device $1', '$1 장치']),
  when('disk * format', /^LVM2_member$/, ['$1 is an LVM physical volume', '$1 장치가 LVM 물리 볼륨입니다']),
  either(
    '(?:disk|volume) * (?:format|filesystem)',
    ['$1 is formatted as $v', '$1 장치가 $v 형식으로 포맷되어 있습니다'],
    ['$1 is not formatted', '$1 장치가 포맷되어 있지 않습니다'],
  ),
  valued('disk * table', ['the partition table of $1', '$1 장치의 파티션 테이블']),
  valued('disk * paths', ['the number of paths to $1', '$1 장치의 경로 수']),

  when('volume * disks', /^1$/, [
    'LVM finds one disk of the volume group $1',
    'LVM에 $1 볼륨 그룹의 디스크가 1개 보입니다',
  ]),
  either(
    'volume * disks',
    ['LVM finds $v disks of the volume group $1', 'LVM에 $1 볼륨 그룹의 디스크가 $v개 보입니다'],
    ['LVM finds no volume group $1', 'LVM에 $1 볼륨 그룹이 보이지 않습니다'],
  ),
  either(
    'volume * size',
    ['the volume $1 holds about $v', '$1 볼륨의 용량이 약 $v입니다'],
    ['LVM finds no volume $1', 'LVM에 $1 볼륨이 보이지 않습니다'],
  ),
  valued('volume * owner', ['the system ID of $1', '$1 볼륨 그룹의 시스템 ID 값']),
  state('volume * shared', ['the volume group $1', '$1 볼륨 그룹'], ['shared', '공유되어']),
  state('volume * active', ['the volume $1', '$1 볼륨'], ['active', '활성화되어']),
  either(
    'volume * unused',
    ['the volume $1 is $v larger than its file system', '$1 볼륨이 파일 시스템보다 $v 더 큽니다'],
    ['the file system fills the volume $1', '파일 시스템이 $1 볼륨 전체를 사용합니다'],
  ),
  valued('volume * locktable', ['the lock table of $1', '$1 볼륨의 잠금 테이블']),
  valued('volume * journals', ['the number of journals on $1', '$1 볼륨의 저널 수']),

  state('mount ** read-only', ['$1', '$1 디렉터리'], ['mounted read-only', '읽기 전용으로 마운트되어']),
  valued('mount ** source', ['the device mounted on $1', '$1에 마운트된 장치']),
  valued('mount ** server', ['the NFS server of $1', '$1의 NFS 서버']),
  either(
    'mount ** hides',
    ['the mount hides what was in $1 ($v)', '$1에 있던 파일이 마운트에 가려집니다($v)'],
    ['no mount hides files in $1', '$1에는 마운트에 가려진 파일이 없습니다'],
  ),
  either(
    'mount ** missing',
    ['/etc/fstab names a missing device for $1 ($v)', '/etc/fstab의 $1 항목이 없는 장치를 가리킵니다($v)'],
    ['/etc/fstab names no missing device for $1', '/etc/fstab에 없는 장치를 가리키는 $1 항목이 없습니다'],
  ),
  either(
    'mount **',
    ['$1 is mounted ($v)', '$1 디렉터리가 마운트되어 있습니다($v)'],
    ['$1 is not mounted', '$1 디렉터리가 마운트되어 있지 않습니다'],
  ),
  either(
    'export **',
    ['$1 is exported to $v', '$1 디렉터리를 $v 클라이언트에 내보냅니다'],
    ['$1 is not exported', '$1 디렉터리를 내보내지 않습니다'],
  ),

  thing('backstore *', ['backstore $1', '$1 백스토어']),
  thing('target *', ['target $1', '$1 타깃']),
  either(
    'target * lun * size',
    ['$1 has LUN $2 ($v)', '$1 타깃에 $2번 LUN이 있습니다($v)'],
    ['$1 has no LUN $2', '$1 타깃에 $2번 LUN이 없습니다'],
  ),
  thing('target * portal *', ['portal $2 of $1', '$1 타깃에 $2 포털']),
  either(
    'target * acl *',
    ['$1 has an ACL for $2 ($v)', '$1 타깃에 $2 ACL이 있습니다($v)'],
    ['$1 has no ACL for $2', '$1 타깃에 $2 ACL이 없습니다'],
  ),
  valued('target * acl * *', ['$3 of the ACL $2', '$2 ACL의 $3 값']),
  valued('target * *', ['$2 of $1', '$1 타깃의 $2 값']),
  when('saveconfig', /^unused$/, [
    'the targets are saved, but target.service is not enabled to restore them at boot',
    '타깃 설정은 저장되었지만, 부팅할 때 이를 복원할 target.service가 활성화되어 있지 않습니다',
  ]),
  state('saveconfig', ["the targets' configuration", '타깃 설정'], ['saved', '저장되어']),
  valued('initiator name', ['the initiator name', '이니시에이터 이름']),
  state('session * *', ['the initiator', '이니시에이터'], ['logged in to $1 at $2', '$2의 $1 타깃에 로그인되어']),

  either(
    'drbd * role',
    ['the DRBD resource $1 is $v', 'DRBD 리소스 $1의 역할이 $v입니다'],
    ['the DRBD resource $1 is down', '$1 DRBD 리소스가 내려가 있습니다'],
  ),
  valued('drbd * disk', ['the disk of $1', '$1 리소스의 디스크 상태']),
  valued('drbd * connection', ['the connection state of $1', '$1 리소스의 연결 상태']),
];
