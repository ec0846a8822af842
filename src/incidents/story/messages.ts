import { shortNode } from '../../analysis/why/sentence';
import type { Catalog } from '../../text/translated';
import { isUnnamed } from '../logs/writer';
import type { CorosyncEvent, Decision, FailedOperation, FencingEvent, NodeEvent } from './events';

/** A node that is named by its address has no domain to drop. */
const node = (name: string): string => (/^[\d.]+$/.test(name) ? name : shortNode(name));

type Causes = Record<FencingEvent['cause'], (about: string) => string>;
type Verbs = Record<Decision['verb'], (from: string, to: string) => readonly [done: string, planned: string]>;
type NodeChanges = Record<NodeEvent['change'], (node: string, seenBy: string) => string>;

type CorosyncChanges = Record<
  CorosyncEvent['change'],
  (node: string, time: string, link: string, peer: string) => string
>;

/** Pacemaker's own reasons for a timeout add nothing. */
const isTelling = (reason: string) =>
  reason !== '' && !/did not (complete|exit)|^Investigate reason|^Timed out$/i.test(reason);

const en = {
  node: (name: string): string => (isUnnamed(name) ? '(unnamed host)' : node(name)),
  /** Follows "because" as well as it stands alone. `where` is '' if the sentence has named the node. */
  failure: ({ operation, resource, timedOut, timeoutMs, result, expected, reason }: FailedOperation, where: string) => {
    const subject = `the ${operation} of ${resource}`;
    const on = where && ` on ${where}`;
    if (timedOut)
      return `${subject} timed out${on}${timeoutMs ? ` after ${timeoutMs / 1000} s` : ''}${isTelling(reason) ? ` (${reason})` : ''}`;
    if (result === 'ok' && expected === 'promoted')
      return `${subject}${on} found it unpromoted, though it had been promoted`;
    if (result === 'promoted' && operation === 'monitor')
      return `${subject}${on} found it promoted, though it should not have been`;
    if (result === 'ok' && expected === 'not running')
      return `${subject}${on} found it running, though it should have been stopped`;
    return `${subject} failed${on} (${reason ? `${result}: ${reason}` : result})`;
  },
  cause: {
    'never-seen': () => 'it had not joined since the cluster started',
    'left-cluster': () => 'the cluster lost contact with it',
    'controller-lost': () => 'its Pacemaker controller was gone',
    'membership-refused': () => 'it was refused as a member',
    'unexpectedly-down': () => 'it was unexpectedly down',
    'unknown-state': () => 'its state was unknown',
    requested: () => 'that was requested (node attribute terminate)',
    'no-quorum': () => 'it had no quorum and no-quorum-policy calls for fencing',
    'actions-unrunnable': () => 'its resources could not be stopped',
    'connection-unrecoverable': () => 'its remote connection could not be recovered',
    'stranded-resources': () => 'it had active resources and its remote connection could not be recovered',
    'unprobed-resources': () => 'its resources were unknown and its remote connection could not be recovered',
    'no-connection': () => 'its remote connection could not be recovered',
    'resource-failed': (resource) => `${resource} failed there`,
    'active-there': (resource) => `it was gone while ${resource} was active there`,
    'ticket-lost': (resource) => `${resource} lost a ticket with loss-policy=fence`,
    unclean: () => 'it was unclean',
    'guest-unclean': () => 'its guest had failed',
    client: (client) => `that was requested with ${client}${client === 'stonith_admin' ? ' (or pcs stonith)' : ''}`,
    logged: (words) => (words ? `of "${words}"` : 'the DC asked for it, for a reason that these files don’t show'),
  } as Partial<Causes>,
  fenced: (name: string, cause: string) => `${name} was fenced because ${cause}.`,
  toBeFenced: (name: string, cause: string) => `${name} had to be fenced because ${cause}.`,
  fenceDone: (action: string, by: string, time: string) => `${by} completed the fencing (${action}) at ${time}.`,
  fenceFailed: (attempts: number, error: string) =>
    `Fencing failed${attempts > 1 ? ` ${attempts} times` : ''}${error && ` (${error})`}.`,
  fenceRetried: (attempts: number, error: string) =>
    `Before that, ${attempts === 1 ? 'one attempt' : `${attempts} attempts`} failed (${error}).`,
  device: (device: string, level: number | null) =>
    level === null ? `Device ${device}` : `Level ${level} (${device})`,
  deviceFailed: (device: string, times: number, error: string | null) =>
    `${device} failed${times > 1 ? ` ${times} times` : ''}${error ? `: "${error}"` : ''}.`,
  deviceRepeated: (device: string, name: string, times: number) =>
    `${device} fenced ${name} ${times === 2 ? 'twice' : `${times} times`} before the cluster accepted a result.`,
  deviceSucceeded: (device: string) => `${device} succeeded.`,
  noFinalResult: 'These files lack the fencer’s final result, which may depend on further devices.',
  fenceInferred:
    'That is inferred from a later input, which shows it cleanly down; an administrator may have confirmed it instead.',
  fenceConfirmed: (time: string) => `An administrator confirmed at ${time} that it was down.`,
  fenceRefuted: 'It was not: its own log goes on without a restart.',
  rejoined: (time: string) => `It had rejoined at ${time}, but that does not cancel a pending fencing.`,
  ownLog: {
    'cut-off': 'Its own log shows that it was still running, cut off from the others.',
    silent:
      'Its own log shows no loss of contact, which suggests a crash, a freeze or a power cut, unless its last lines were lost.',
  },
  fenceOpen: {
    returned: () => 'It is a member again in a later input; these files don’t show the result of the fencing.',
    unconfirmed: () => 'These files don’t show that the fencing succeeded.',
    'no-quorum': (dc: string) => `${dc} could not fence it without quorum.`,
    'no-fencing': () => 'It could not be fenced: fencing is disabled or has no device.',
  },
  nodeChange: {
    lost: (name, seenBy) => `${seenBy || 'The cluster'} lost contact with ${name}.`,
    shutdown: (name) => `${name} began to leave the cluster in an orderly shutdown.`,
    left: (name) => `${name} left the cluster.`,
    joined: (name) => `${name} joined the cluster.`,
    booted: (name) => `${name} booted.`,
    standby: (name) => `${name} was put into standby.`,
    'standby-on-fail': (name) => `${name} went into standby after a failure (on-fail=standby).`,
    unstandby: (name) => `${name} came out of standby.`,
    maintenance: (name) => `${name} was put into maintenance mode.`,
    unmaintenance: (name) => `${name} came out of maintenance mode.`,
    dc: (name) => `${name} became the DC.`,
  } as NodeChanges,
  silentAt: (time: string) => `Corosync’s token had stopped at about ${time}.`,
  wasDc: (name: string) => `${name} was the DC.`,
  onRequest: 'Its corosync was shut down on request.',
  lasted: (from: string, to: string) => `That lasted from ${from} until ${to}.`,
  corosync: {
    'qdevice-lost': (name) => `${name} could not reach the quorum device (qnetd).`,
    'token-late': (name, time) =>
      `Corosync on ${name} waited more than ${time} for the token. It came before the timeout.`,
    'token-lost': (name, time) =>
      `Corosync on ${name} lost the token${time && ` after ${time}`}. The membership formed again without losing a node.`,
    stalled: (name, time) =>
      `Corosync on ${name} did not get to run for ${time}, as when a machine is paused or overloaded.`,
    'link-down': (name, time, link, peer) =>
      `Corosync’s link ${link} ${peer ? `from ${name} to ${peer}` : `on ${name}`} ${time ? `was down for ${time}` : 'went down, and these files don’t show it up again'}.`,
  } as CorosyncChanges,
  daemon: (name: string, daemon: string, how: string) => `${daemon} failed on ${name} (${how}).`,
  attribute: (name: string, attribute: string, before: string, after: string) =>
    `The attribute ${attribute} of ${name} changed from ${before} to ${after}.`,
  unset: 'unset',
  duration: (seconds: number) => {
    const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
    const parts =
      seconds < 120
        ? [`${seconds} s`]
        : [hours && `${hours} h`, minutes && `${minutes} min`, seconds % 60 && `${seconds % 60} s`];
    return parts.filter(Boolean).join(' ');
  },
  already: {
    lost: (name: string) => `${name} was missing from the cluster, without an orderly shutdown.`,
    standby: (name: string) => `${name} was in standby.`,
    maintenance: (name: string) => `${name} was in maintenance mode.`,
  },
  quorumLost: (members: string, policy: string) =>
    `${members ? `The partition of ${members}` : 'The cluster'} had no quorum${policy && ` (no-quorum-policy=${policy})`}.`,
  quorumGained: (members: string) => `The partition of ${members} gained quorum.`,
  verb: {
    Start: (_, to) => [`started on ${to}`, `start on ${to}`],
    Stop: (from) => [`stopped on ${from}`, `stop on ${from}`],
    Move: (from, to) => [`moved from ${from} to ${to}`, `move from ${from} to ${to}`],
    Migrate: (from, to) => [`migrated live from ${from} to ${to}`, `migrate live from ${from} to ${to}`],
    Recover: (from, to) =>
      from === to
        ? [`restarted on ${to}`, `restart on ${to}`]
        : [`moved from ${from} to ${to}`, `move from ${from} to ${to}`],
    Restart: (_, to) => [`restarted on ${to}`, `restart on ${to}`],
    Promote: (_, to) => [`was promoted on ${to}`, `be promoted on ${to}`],
    'Re-promote': (_, to) => [`was promoted again on ${to}`, `be promoted again on ${to}`],
    Demote: (from) => [`was demoted on ${from}`, `be demoted on ${from}`],
    Reload: (_, to) => [`was reloaded on ${to}`, `be reloaded on ${to}`],
  } as Verbs,
  action: {
    done: (names: string, _many: boolean, what: string) => `${names} ${what}`,
    planned: (names: string, many: boolean, what: string) => `${names} ${many ? 'were' : 'was'} to ${what}`,
    hypothetical: (names: string, _many: boolean, what: string) => `${names} would ${what}`,
    blocked: (names: string, _many: boolean, what: string) => `${names} could not ${what}`,
  },
  doneBy: (time: string) => `Done by ${time}.`,
  doneAt: (time: string) => `Done at ${time}.`,
  notShown: 'That was a plan; these files don’t show it carried out.',
  reason: {
    failed: (operation: string) => `its ${operation} failed`,
    cannotStay: (exclusion: string) => exclusion,
    fenced: (name: string) => `${name} had to be fenced`,
    multipleActive: 'it was active on several nodes',
    dependsOn: (other: string) => `of the dependency on ${other}`,
    noQuorum: 'the partition had no quorum',
    balanced: 'no stickiness held it there, and the cluster spreads resources over the nodes',
    redefined: 'its parameters changed',
  },
  threshold: (resource: string, name: string, threshold: number) =>
    threshold >= 1_000_000
      ? `${resource} may no longer run on ${name}: its fail count there is INFINITY.`
      : `${resource} may no longer run on ${name}: it reached its migration-threshold${threshold ? ` of ${threshold}` : ''}.`,
  multipleActive: (resource: string, nodes: string) =>
    nodes
      ? `${resource} was active on ${nodes} at once.`
      : `According to the scheduler, ${resource} may have been active on several nodes at once.`,
  cleared: (resource: string, nodes: string) => `The failures of ${resource} on ${nodes} were cleaned up or expired.`,
  added: (setting: string, value: string) => `Added ${setting} (${value}).`,
  set: (setting: string, value: string) => (value ? `Set ${setting} to ${value}.` : `Added or changed ${setting}.`),
  removed: (setting: string) => `Removed ${setting}.`,
  changed: (setting: string, before: string, after: string) => `Changed ${setting} from ${before} to ${after}.`,
  replaced: 'The configuration was replaced. The logs don’t show which settings changed.',
  moreChanges: (count: number) => `And ${count} more.`,
  topic: {
    fencing: 'Fencing',
    failures: 'Failures',
    configuration: 'Configuration changes',
    nodes: 'Nodes and quorum',
    resources: 'Resource actions',
  },
};

const ko: typeof en = {
  node: (name) => (isUnnamed(name) ? '(이름 없는 호스트)' : node(name)),
  failure: ({ operation, resource, timedOut, timeoutMs, result, expected, reason }, where) => {
    const subject = `${where && `${where}에서 `}${resource} 리소스의 ${operation} 작업이`;
    if (timedOut)
      return `${subject} ${isTelling(reason) ? `"${reason}" 메시지와 함께 ` : ''}타임아웃${timeoutMs ? `(${timeoutMs / 1000}초)` : ''}을 초과했`;
    if (result === 'ok' && expected === 'promoted')
      return `${subject} 승격되어 있어야 할 인스턴스가 승격되지 않은 것을 발견했`;
    if (result === 'promoted' && operation === 'monitor')
      return `${subject} 승격되면 안 되는 인스턴스가 승격된 것을 발견했`;
    if (result === 'ok' && expected === 'not running')
      return `${subject} 중지되어 있어야 할 리소스가 실행 중인 것을 발견했`;
    return `${subject} "${reason ? `${result}: ${reason}` : result}" 결과로 실패했`;
  },
  cause: {
    'never-seen': () => '클러스터가 시작된 뒤로 합류하지 않았',
    'left-cluster': () => '클러스터와 연락이 끊겼',
    'controller-lost': () => 'Pacemaker 컨트롤러가 사라졌',
    'membership-refused': () => '멤버 가입이 거부되었',
    'unexpectedly-down': () => '예기치 않게 멈췄',
    'unknown-state': () => '상태를 알 수 없었',
    requested: () => '노드 속성 terminate로 요청되었',
    'no-quorum': () => 'no-quorum-policy가 펜싱하도록 설정되어 있는데 쿼럼이 없었',
    'actions-unrunnable': () => '그 노드의 리소스를 중지할 수 없었',
    'connection-unrecoverable': () => '원격 연결을 복구할 수 없었',
    'stranded-resources': () => '리소스가 실행 중인데 원격 연결을 복구할 수 없었',
    'unprobed-resources': () => '리소스 상태를 모르는데 원격 연결을 복구할 수 없었',
    'no-connection': () => '원격 연결을 복구할 수 없었',
    'resource-failed': (resource) => `${resource} 리소스가 그곳에서 실패했`,
    'active-there': (resource) => `${resource} 리소스를 실행하던 중에 사라졌`,
    'ticket-lost': (resource) => `${resource} 리소스가 loss-policy=fence인 티켓을 잃었`,
    unclean: () => '상태가 불확실(unclean)했',
    'guest-unclean': () => '게스트가 실패했',
    client: (client) => `${client}${client === 'stonith_admin' ? '(또는 pcs stonith)' : ''} 명령으로 요청되었`,
    logged: (words) => (words ? `스케줄러가 "${words}" 상태로 판단했` : '이 파일에 없는 이유로 DC가 요청했'),
  },
  fenced: (name, cause) => `${name} 노드는 ${cause}기 때문에 펜싱되었습니다.`,
  toBeFenced: (name, cause) => `${name} 노드는 ${cause}기 때문에 펜싱 대상이 되었습니다.`,
  fenceDone: (action, by, time) => `${by} 노드가 ${time}에 펜싱(${action})을 마쳤습니다.`,
  fenceFailed: (attempts, error) =>
    `펜싱이 ${attempts > 1 ? `${attempts}번 ` : ''}실패했습니다${error && `(${error})`}.`,
  fenceRetried: (attempts, error) => `그 전에 ${attempts}번 실패했습니다(${error}).`,
  device: (device, level) => (level === null ? `${device} 장치` : `레벨 ${level}의 ${device} 장치`),
  deviceFailed: (device, times, error) =>
    `${device}가 ${times > 1 ? `${times}번 ` : ''}실패했습니다${error ? `("${error}")` : ''}.`,
  deviceRepeated: (device, name, times) =>
    `클러스터가 결과를 받아들이기까지 ${device}가 ${name} 노드를 ${times}번 펜싱했습니다.`,
  deviceSucceeded: (device) => `${device}가 성공했습니다.`,
  noFinalResult: '펜싱의 최종 결과는 이 파일에 없으며, 다른 장치의 결과에 따라 달라질 수 있습니다.',
  fenceInferred:
    '이후 입력에서 노드가 정상적으로 꺼진 상태여서 그렇게 추정합니다. 관리자가 직접 확인했을 수도 있습니다.',
  fenceConfirmed: (time) => `${time}에 관리자가 노드가 꺼졌다고 확인했습니다.`,
  fenceRefuted: '그러나 이 노드의 로그는 재시작 없이 이어지므로, 실제로는 꺼지지 않았습니다.',
  rejoined: (time) => `그 노드는 ${time}에 다시 합류했지만, 대기 중인 펜싱은 합류해도 취소되지 않습니다.`,
  ownLog: {
    'cut-off': '그 노드의 로그를 보면 다른 노드와 단절된 채 계속 실행 중이었습니다.',
    silent:
      '그 노드의 로그에는 연락이 끊긴 기록이 없으므로 크래시, 멈춤, 전원 차단으로 추정됩니다. 마지막 로그가 유실되었을 수도 있습니다.',
  },
  fenceOpen: {
    returned: () => '이후 입력에서는 다시 멤버이지만, 펜싱 결과는 이 파일에 없습니다.',
    unconfirmed: () => '펜싱이 성공했다는 기록은 이 파일에 없습니다.',
    'no-quorum': (dc) => `${dc} 노드는 쿼럼이 없어서 펜싱하지 못했습니다.`,
    'no-fencing': () => '펜싱이 꺼져 있거나 펜스 장치가 없어서 펜싱하지 못했습니다.',
  },
  nodeChange: {
    lost: (name, seenBy) => `${seenBy || '클러스터'}에서 ${name} 노드와의 연락이 끊겼습니다.`,
    shutdown: (name) => `${name} 노드가 정상 종료 절차로 클러스터를 떠나기 시작했습니다.`,
    left: (name) => `${name} 노드가 클러스터를 떠났습니다.`,
    joined: (name) => `${name} 노드가 클러스터에 합류했습니다.`,
    booted: (name) => `${name} 노드가 부팅했습니다.`,
    standby: (name) => `${name} 노드가 스탠바이로 전환되었습니다.`,
    'standby-on-fail': (name) => `${name} 노드가 실패 뒤에 스탠바이로 전환되었습니다(on-fail=standby).`,
    unstandby: (name) => `${name} 노드의 스탠바이가 해제되었습니다.`,
    maintenance: (name) => `${name} 노드가 유지보수 모드로 전환되었습니다.`,
    unmaintenance: (name) => `${name} 노드의 유지보수 모드가 해제되었습니다.`,
    dc: (name) => `${name} 노드가 DC가 되었습니다.`,
  },
  silentAt: (time) => `corosync 토큰은 ${time}쯤부터 멈춰 있었습니다.`,
  wasDc: (name) => `${name} 노드는 DC였습니다.`,
  onRequest: '이 노드의 corosync는 종료 요청을 받아 중지했습니다.',
  lasted: (from, to) => `${from}부터 ${to}까지 이어졌습니다.`,
  corosync: {
    'qdevice-lost': (name) => `${name} 노드가 쿼럼 장치(qnetd)에 연결하지 못했습니다.`,
    'token-late': (name, time) =>
      `${name}의 corosync가 토큰을 ${time} 넘게 기다렸습니다. 토큰은 타임아웃 전에 도착했습니다.`,
    'token-lost': (name, time) =>
      `${name}의 corosync가 ${time && `${time} 만에 `}토큰을 잃었습니다. 멤버십은 새로 빠진 노드 없이 다시 구성되었습니다.`,
    stalled: (name, time) =>
      `${name}의 corosync가 ${time} 동안 실행되지 못했습니다. 머신이 일시 정지되거나 과부하일 때 생기는 일입니다.`,
    'link-down': (name, time, link, peer) =>
      `${name}에서 ${peer && `${peer} 노드로 가는 `}corosync ${link}번 링크가 ${time ? `${time} 동안 끊겼습니다` : '끊겼고, 복구된 기록은 이 파일에 없습니다'}.`,
  },
  daemon: (name, daemon, how) => `${name}에서 ${daemon} 데몬이 실패했습니다(${how}).`,
  attribute: (name, attribute, before, after) =>
    `${name} 노드의 ${attribute} 속성이 바뀌었습니다(${before} → ${after}).`,
  unset: '없음',
  duration: (seconds) => en.duration(seconds).replace(' h', '시간').replace(' min', '분').replace(' s', '초'),
  already: {
    lost: (name) => `${name} 노드는 정상 종료 절차 없이 클러스터에서 빠져 있었습니다.`,
    standby: (name) => `${name} 노드는 스탠바이 상태였습니다.`,
    maintenance: (name) => `${name} 노드는 유지보수 모드였습니다.`,
  },
  quorumLost: (members, policy) =>
    `${members ? `${members} 쪽 파티션` : '클러스터'}에 쿼럼이 없었습니다${policy && `(no-quorum-policy=${policy})`}.`,
  quorumGained: (members) => `${members} 쪽 파티션이 쿼럼을 얻었습니다.`,
  verb: {
    Start: (_, to) => twice(`${to}에서 시작`),
    Stop: (from) => twice(`${from}에서 중지`),
    Move: (from, to) => twice(`${from}에서 ${to} 노드로 이동`),
    Migrate: (from, to) => twice(`${from}에서 ${to} 노드로 라이브 마이그레이션`),
    Recover: (from, to) => twice(from === to ? `${to}에서 재시작` : `${from}에서 ${to} 노드로 이동`),
    Restart: (_, to) => twice(`${to}에서 재시작`),
    Promote: (_, to) => twice(`${to}에서 승격`),
    'Re-promote': (_, to) => twice(`${to}에서 다시 승격`),
    Demote: (from) => twice(`${from}에서 강등`),
    Reload: (_, to) => twice(`${to}에서 리로드`),
  },
  action: {
    done: (names, _, what) => `${names} 리소스를 ${what}했습니다`,
    planned: (names, _, what) => `${names} 리소스를 ${what}하기로 했습니다`,
    hypothetical: (names, _, what) => `${names} 리소스를 ${what}하게 됩니다`,
    blocked: (names, _, what) => `${names} 리소스를 ${what}할 수 없었습니다`,
  },
  doneBy: (time) => `늦어도 ${time}에는 끝났습니다.`,
  doneAt: (time) => `${time}에 끝났습니다.`,
  notShown: '계획일 뿐이며, 실행되었다는 기록은 이 파일에 없습니다.',
  reason: {
    failed: (operation) => `${operation} 작업이 실패했기 때문입니다`,
    cannotStay: (exclusion) => `원래 노드에 머물 수 없기 때문입니다(${exclusion})`,
    fenced: (name) => `${name} 노드가 펜싱 대상이 되었기 때문입니다`,
    multipleActive: '여러 노드에서 동시에 실행 중이었기 때문입니다',
    dependsOn: (other) => `${other} 리소스에 의존하기 때문입니다`,
    noQuorum: '파티션에 쿼럼이 없었기 때문입니다',
    balanced: '붙잡아 두는 스티키니스가 없어서 클러스터가 리소스를 노드에 고르게 나누었기 때문입니다',
    redefined: '파라미터가 바뀌었기 때문입니다',
  },
  threshold: (resource, name, threshold) =>
    threshold >= 1_000_000
      ? `${resource} 리소스는 ${name}에서 실패 횟수가 INFINITY가 되어 더는 그곳에서 실행할 수 없습니다.`
      : `${resource} 리소스는 ${name}에서 migration-threshold${threshold ? `(${threshold})` : ''}에 도달해 더는 그곳에서 실행할 수 없습니다.`,
  multipleActive: (resource, nodes) =>
    nodes
      ? `${resource} 리소스가 ${nodes}에서 동시에 실행 중이었습니다.`
      : `스케줄러에 따르면 ${resource} 리소스가 여러 노드에서 동시에 실행 중이었을 수 있습니다.`,
  cleared: (resource, nodes) => `${nodes}에서 ${resource} 리소스의 실패 기록이 정리되었거나 만료되었습니다.`,
  added: (setting, value) => `${setting} 항목을 추가했습니다(${value}).`,
  set: (setting, value) =>
    value ? `${setting} 값을 설정했습니다(${value}).` : `${setting} 항목을 추가하거나 바꿨습니다.`,
  removed: (setting) => `${setting} 항목을 삭제했습니다.`,
  changed: (setting, before, after) => `${setting} 값을 바꿨습니다(${before} → ${after}).`,
  replaced: '설정을 교체했습니다. 어떤 항목이 바뀌었는지는 로그에 나오지 않습니다.',
  moreChanges: (count) => `그 밖에 ${count}건이 더 있습니다.`,
  topic: {
    fencing: '펜싱',
    failures: '실패',
    configuration: '구성 변경',
    nodes: '노드와 쿼럼',
    resources: '리소스 동작',
  },
};

/** A Korean verb has one stem for what was done and what was planned. */
function twice(stem: string): readonly [string, string] {
  return [stem, stem];
}

export const storyMessages: Catalog<typeof en> = { en, ko };

/** Ends a failure's clause as a sentence. The Korean clauses are stems, which take an ending. */
export const asSentence: Catalog<(clause: string) => string> = {
  en: (clause) => `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`,
  ko: (clause) => `${clause}습니다.`,
};
