import { either, type Phrase, state, thing, valued, when } from './phrase';

export const SYSTEM_PHRASES: readonly Phrase[] = [
  // In the past tense, because the line stays on the page while fencing or a boot moves on.
  when('power', /^off$/, ['the machine went off', '머신이 꺼졌습니다']),
  when('power', /^booting$/, ['the machine began to boot', '머신이 부팅을 시작했습니다']),
  when('power', /^rebooting$/, ['the machine began to reboot', '머신이 재부팅을 시작했습니다']),
  when('power', /^stopping$/, ['the machine began to shut down', '머신이 종료를 시작했습니다']),
  when('power', /^paused$/, ['the machine was paused', '머신이 일시 정지되었습니다']),
  when('power', /^crashed$/, ['the machine has crashed', '머신이 비정상적으로 멈췄습니다']),
  state('power', ['the machine', '머신'], ['running', '켜져']),
  when('power boots', /./, ['the machine has been restarted', '머신이 다시 시작되었습니다']),
  valued('hostname', ['the host name', '호스트 이름']),
  state('package *', ['$1', '$1 패키지'], ['installed', '설치되어']),

  state('service * running', ['$1', '$1 서비스'], ['running', '실행되고']),
  state('service * starting', ['$1', '$1 서비스'], ['starting', '시작되고']),
  state('service * enabled', ['$1', '$1 서비스'], ['enabled at boot', '부팅할 때 시작하도록 설정되어']),
  state('service * masked', ['$1', '$1 서비스'], ['masked', '마스크되어']),
  either(
    'service * failed',
    ['$1 has failed', '$1 서비스가 실패했습니다'],
    ['$1 is not marked as failed', '$1 서비스가 실패 상태가 아닙니다'],
  ),

  thing('user *', ['account $1', '$1 계정']),
  state('user * password', ['the password of $1', '$1 계정의 암호'], ['set', '설정되어']),
  state('user * in *', ['$1', '$1 계정'], ['in the group $2', '$2 그룹에 속해']),
  valued('user * *', ['the $2 of $1', '$1 계정의 $2 값']),
  thing('group *', ['group $1', '$1 그룹']),
  valued('group * gid', ['the gid of $1', '$1 그룹의 gid 값']),
  state('login * *', ['the SSH key $2', '$2 SSH 키'], ['authorized for $1', '$1 계정에 등록되어']),
  either(
    'token *',
    ['pcs has a token for $1', 'pcs에 $1 인증 토큰이 있습니다'],
    ['pcs has no token for $1', 'pcs에 $1 인증 토큰이 없습니다'],
  ),

  valued('selinux mode', ['SELinux', 'SELinux 모드']),
  state('selinux boolean *', ['the SELinux boolean $1', 'SELinux의 $1 불리언'], ['on', '켜져']),
  state(
    'selinux permissive *',
    ['the SELinux domain $1', 'SELinux의 $1 도메인'],
    ['permissive', 'permissive로 설정되어'],
  ),
  valued('selinux context *', ['the type that restorecon gives to $1', 'restorecon이 $1 경로에 붙이는 타입']),
  valued('sysctl *', ['$1', '$1 값']),

  either(
    'setting corosync nodelist',
    ['corosync.conf lists the nodes $v', 'corosync.conf의 노드 목록이 $v입니다'],
    ['no cluster is configured', '구성된 클러스터가 없습니다'],
  ),
  either(
    'setting * **',
    ['the configuration of $1 has $2 = $v', '$1 설정의 $2 값이 $v입니다'],
    ['the configuration of $1 has no $2', '$1 설정에 $2 항목이 없습니다'],
  ),
  either(
    'syntax *',
    ['$1 cannot load its configuration ($v)', '$1 설정에 오류가 있어 읽을 수 없습니다($v)'],
    ['the configuration of $1 has no syntax error', '$1 설정에 문법 오류가 없습니다'],
  ),
  when('ignored * **', /^true$/, [
    '$1 ignores $2, which is no setting of that section',
    '$1 설정에서 $2 항목은 그 섹션의 설정이 아니어서 무시됩니다',
  ]),
  either(
    'ignored * **',
    ['$1 ignores $2 ($v)', '$1 설정에서 $2 항목은 무시됩니다($v)'],
    ['the configuration of $1 has no invalid $2', '$1 설정에 잘못된 $2 항목이 없습니다'],
  ),

  when('file * (?:line|digest) **', /./, ['$1 is as the task says', '$1 파일이 과제대로 작성되어 있습니다']),
  when('file ** content', /^\s*$/, ['$1 is empty', '$1 파일이 비어 있습니다']),
  either(
    'file ** content',
    ['$1 contains "$v"', '$1 파일의 내용이 "$v"입니다'],
    ['$1 does not exist', '$1 파일이 없습니다'],
  ),
  valued('file ** mode', ['the mode of $1', '$1의 권한']),
  valued('file ** owner', ['the owner of $1', '$1의 소유자']),
  valued('file ** group', ['the group of $1', '$1의 그룹']),
  valued('file ** label', ['the SELinux type of $1', '$1의 SELinux 타입']),
  valued('file ** link', ['the target of the link $1', '$1 링크의 대상']),
  valued('file ** size', ['the size of $1', '$1의 크기']),
  either('file **', ['$1 exists', '$1 경로가 있습니다'], ['$1 does not exist', '$1 경로가 없습니다']),

  thing('guest *', ['guest $1', '$1 게스트']),
  state('guest * running', ['the guest $1', '$1 게스트'], ['running', '실행되고']),
  state('guest * autostart', ['$1', '$1 게스트'], ['set to start with its host', '호스트와 함께 시작하도록 설정되어']),
  thing('guest * disk *', ['disk $2 of $1', '$1 게스트에 $2 디스크']),
  thing('guest * snapshot **', ['snapshot $2 of $1', '$1 게스트에 $2 스냅샷']),
  either(
    'guest * cable *',
    ['$2 of $1 is connected to the network $v', '$1의 $2 인터페이스가 $v 네트워크에 연결되어 있습니다'],
    ['$2 of $1 is disconnected', '$1의 $2 인터페이스 연결이 끊겨 있습니다'],
  ),
  thing('pool *', ['storage pool $1', '$1 스토리지 풀']),
  state('pool * active', ['the storage pool $1', '$1 스토리지 풀'], ['active', '활성화되어']),
];
