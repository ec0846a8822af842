import { either, type Phrase, state, thing, valued, when } from './phrase';

const RESOURCE = ['$r', '$r 리소스'] as const;
const NODE = ['the node', '노드'] as const;

export const CLUSTER_PHRASES: readonly Phrase[] = [
  state('node (standby|maintenance)', NODE, ['in $1', '$1 상태로 설정되어']),
  state('node online', NODE, ['online', '클러스터에 참여하고']),
  valued('node attribute *', ['the node attribute $1', '노드 속성 $1 값']),
  valued('node transient *', ['the transient attribute $1', '임시 노드 속성 $1 값']),
  valued('node utilization *', ["the node's capacity for $1", '노드의 $1 용량']),
  when('node fencing level *', / /, [
    'the $o fencing level uses several devices together ($l)',
    '$1번째 펜싱 레벨이 여러 장치를 함께 사용합니다($l)',
  ]),
  either(
    'node fencing level *',
    ['the $o fencing level has one device ($v)', '$1번째 펜싱 레벨에 장치가 하나 있습니다($v)'],
    ['there is no $o fencing level', '$1번째 펜싱 레벨이 없습니다'],
  ),
  either(
    'node failures * *',
    ['the fail count of $1 ($2) is $v', '$1 리소스의 실패 횟수가 $v입니다($2)'],
    ['$1 has no fail count ($2)', '$1 리소스의 실패 기록이 없습니다($2)'],
  ),
  either(
    'quorum',
    ['the partition has quorum', '파티션에 쿼럼이 있습니다'],
    ['the partition has no quorum', '파티션에 쿼럼이 없습니다'],
  ),
  valued('quorum expected', ['the number of expected votes', '기대 표 수']),

  valued('property *', ['$1', '$1 속성']),
  valued('default op *', ['the default $1 of operations', '작업의 $1 기본값']),
  valued('default *', ['the default $1', '$1 기본값']),
  thing('alert *', ['alert that runs $1', '$1 에이전트를 실행하는 알림']),
  state('alert * recipient **', ['$2', '$2 수신자'], ['a recipient of the alert $1', '$1 알림에 등록되어']),
  valued('alert * *', ['$2 of the alert $1', '$1 알림의 $2 값']),
  thing('role *', ['ACL role $1', '$1 ACL 역할']),
  valued('acl * **', ['the permission of $1 for $2', '$2에 대한 $1의 권한']),
  thing('tag *', ['tag $1', '$1 태그']),
  state('granted *', ['the ticket $1', '$1 티켓'], ['granted', '부여되어']),
  when('members *', /^(?!false$)\S+$/, ['the group $1 has only $v', '$1 그룹에 $v 리소스만 있습니다']),
  either(
    'members *',
    ['the group $1 starts in the order $l', '$1 그룹이 $l 순서로 시작됩니다'],
    ['there is no group $1', '$1 그룹이 없습니다'],
  ),

  when('constraint location * *', /^score=-INFINITY$/, [
    '$1 may not run on $2',
    '$1 리소스는 $2에서 실행될 수 없습니다',
  ]),
  when('constraint location * *', /^score=-[1-9]\d*$/, ['$1 avoids $2 ($v)', '$1 리소스가 $2 노드를 피합니다($v)']),
  when('constraint location * *', /^score=\+?[1-9I]\w*$/, [
    '$1 prefers $2 ($v)',
    '$1 리소스가 $2 노드를 선호합니다($v)',
  ]),
  when('constraint location * *', /; /, [
    '$1 has several location constraints for $2 ($v)',
    '$1 리소스에 $2 위치 제약 조건이 여러 개 있습니다($v)',
  ]),
  thing('constraint location * *', ['location constraint for $1 on $2', '$1 리소스에 $2 위치 제약 조건']),
  when('constraint order * *', /^true$/, ['$2 starts after $1', '$2 리소스가 $1 다음에 시작됩니다']),
  when('constraint order * *', /; /, [
    'there are several order constraints "$1 then $2" ($v)',
    '"$1 then $2" 순서 제약 조건이 여러 개 있습니다($v)',
  ]),
  thing('constraint order * *', ['order constraint "$1 then $2"', '"$1 then $2" 순서 제약 조건']),
  when('constraint colocation * *', /^score=\+?INFINITY$/, [
    '$1 may run only where $2 runs',
    '$1 리소스는 $2 리소스가 있는 노드에서만 실행됩니다',
  ]),
  when('constraint colocation * *', /^score=-INFINITY$/, [
    '$1 may not run where $2 runs',
    '$1 리소스는 $2 리소스가 있는 노드에서 실행될 수 없습니다',
  ]),
  when('constraint colocation * *', /; /, [
    'there are several colocations of $1 with $2 ($v)',
    '"$1 with $2" 코로케이션 제약 조건이 여러 개 있습니다($v)',
  ]),
  thing('constraint colocation * *', ['colocation of $1 with $2', '"$1 with $2" 코로케이션 제약 조건']),
  state('constraint ticket * *', ['$1', '$1 리소스'], ['bound to the ticket $2 ($v)', '$2 티켓($v)에 묶여']),
  thing('constraint other **', ['constraint "$1"', '"$1" 제약 조건']),

  thing('agent', ['resource $r', '$r 리소스']),
  state('cloned', RESOURCE, ['cloned', '클론으로 구성되어']),
  when('meta target-role', /^stopped$/i, [
    'the cluster is told to stop $r (target-role=$v)',
    '$r 리소스를 중지하도록 설정되어 있습니다(target-role=$v)',
  ]),
  when('meta target-role', /^false$/, [
    'no target-role keeps $r from starting',
    '$r 리소스의 시작을 막는 target-role 설정이 없습니다',
  ]),
  // A parameter may be any word, such as "wrong".
  valued('parameter *', ['the parameter $1 of $r', '$r 리소스의 $1 파라미터'], '"$v"'),
  valued('meta *', ['the meta attribute $1 of $r', '$r 리소스의 $1 메타 속성']),
  valued('utilization *', ['the $1 that $r needs', '$r 리소스의 $1 사용량']),
  when('op monitor interval', /^[1-9]\w*$/, ['$r is monitored every $v', '$r 리소스를 $v 간격으로 모니터링합니다']),
  valued('op **', ['the $1 of $r', '$r 리소스의 $1 값']),
  state('ticket *', RESOURCE, ['bound to the ticket $1 ($v)', '$1 티켓($v)에 묶여']),
  either(
    'after **',
    ['$r starts after $1', '$r 리소스가 $1 다음에 시작됩니다'],
    ['$r does not wait for $1', '$r 리소스가 $1 리소스를 기다리지 않습니다'],
  ),
  when('order after **', /^promote-start$/, ['$r waits until $1 is promoted', '$r 리소스가 $1의 승격을 기다립니다']),
  thing('order after **', ['order constraint "$1 then $r"', '"$1 then $r" 순서 제약 조건']),
  state('(?:with|follows) **', RESOURCE, [
    'kept on the same node as $1',
    '$1 리소스와 같은 노드에서 실행되도록 설정되어',
  ]),
  state('apart from **', RESOURCE, ['kept apart from $1', '$1 리소스와 다른 노드에서 실행되도록 설정되어']),
  thing('colocation with **', ['colocation of $r with $1', '"$r with $1" 코로케이션 제약 조건']),
  either(
    'prefers **',
    ['$r prefers $1', '$r 리소스가 $1 노드를 선호합니다'],
    ['$r does not prefer $1', '$r 리소스가 $1 노드를 선호하지 않습니다'],
  ),
  either(
    'avoids **',
    ['$r avoids $1', '$r 리소스가 $1 노드를 피합니다'],
    ['$r does not avoid $1', '$r 리소스가 $1 노드를 피하지 않습니다'],
  ),
  state('banned from **', ['$r', '$r 리소스의 실행'], ['banned from $1', '$1에서 금지되어']),
  valued('score **', ['the score of $r on $1', '$r 리소스의 $1 점수']),
  valued('rule text', ['the location rule of $r', '$r 리소스의 위치 규칙']),
  state('rule reads *', RESOURCE, ['placed by a rule about $1', '$1 값을 읽는 규칙으로 배치되고']),
  either(
    'runs on',
    ['$r is active on $v', '$r 리소스가 $v에서 활성 상태입니다'],
    ['$r is not running', '$r 리소스가 실행되고 있지 않습니다'],
  ),
  either(
    'promoted on',
    ['$r is promoted on $v', '$r 리소스가 $v에서 승격되어 있습니다'],
    ['$r is not promoted', '$r 리소스가 승격되어 있지 않습니다'],
  ),
];
