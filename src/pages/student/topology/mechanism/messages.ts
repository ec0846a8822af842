import { plain } from '../../../../text/korean';
import type { Catalog } from '../../../../text/translated';
import type { Delay, Operation, ShotView, WaitKind } from '../../../../views/mechanism-view';
import type { ShotPhase } from './shot-phase';

const through = (device: string | null) => (device === null ? '' : ` through the device “${device}”`);

const en = {
  lastCount: 'last count',
  tieBreaker: 'tie-breaker',
  breaksTies: (node: string) => `In an even split, the side with ${node} keeps quorum.`,
  deviceVoteExpires: "The device's vote is about to expire.",
  needed: (votes: number, device: number) =>
    `Votes needed for quorum: ${votes}.${device > 0 ? ` The quorum device gives ${device}.` : ''}`,
  stillCounted: (nodes: string) => `Still counted by ${nodes}`,
  stray: (by: string, target: string) => `Fenced by mistake: ${by} aimed at ${target}`,
  timer: {
    token: () => 'token timeout',
    consensus: () => 'consensus timeout',
    qdevice: () => 'asking the quorum device',
    'last-man': () => 'last man standing',
    election: () => 'looking for a DC',
    watchdog: () => 'watchdog resets it in',
    'fence-delay': (node) => `delay before fencing ${node}`,
    'fence-agent': (node) => `fencing ${node}`,
    'self-fence': (node) => `waiting for ${node}’s watchdog`,
    monitor: (id) => `next monitor of ${id}`,
    monitoring: (id) => `monitoring ${id}`,
    dampen: (name) => `dampening of ${name}`,
    action: (action) => action,
    'transition-delay': () => 'transition-delay',
    'start-delay': (id) => `start-delay of ${id}`,
    remote: (node) => `reply timeout of ${node}`,
    drbd: () => 'DRBD peer timeout',
    qnetd: () => 'qnetd heartbeat timeout',
    grace: () => 'NFS grace period',
    'iscsi-ping': () => 'iSCSI ping timeout',
    iscsi: () => 'iSCSI replacement timeout',
    vrrp: () => 'master down interval',
    lease: (ticket) => `lease of ${ticket}`,
    recheck: () => 'failure-timeout or rule timer',
    kdump: () => 'crash dump',
    restart: (unit) => `restart delay of ${unit}`,
    start: (id) => `starting ${id}`,
    stop: (id) => `stopping ${id}`,
    promote: (id) => `promoting ${id}`,
    demote: (id) => `demoting ${id}`,
  } as Record<WaitKind, (subject: string) => string>,
  step: {
    start: (id) => `start ${id}`,
    stop: (id) => `stop ${id}`,
    promote: (id) => `promote ${id}`,
    demote: (id) => `demote ${id}`,
  } as Record<Operation, (id: string) => string>,
  shot: {
    requested: ({ by, target }) => `${by} has asked for ${target} to be fenced. Recovery waits for the result.`,
    delayed: ({ by, target }) => `${by} must wait out its fence delay before it may fence ${target}.`,
    watchdog: ({ by, target }) => `${by} cannot see ${target}, so it waits until ${target}’s watchdog must have fired.`,
    firing: ({ by, target, device }) => `${by} is fencing ${target}${through(device)}. Recovery waits for the result.`,
    done: ({ by, target, device }) => `${by} fenced ${target}${through(device)}.`,
    assumed: ({ by, target }) => `${by} has waited long enough to assume that ${target}’s watchdog reset it.`,
    astray: ({ by, target, hit, action, state }, keptRunning) =>
      state !== 'done'
        ? `${by} meant to fence ${target}, but the device cut the power of ${hit}.`
        : `${by} believed that it fenced ${target}. In fact ${keptRunning ? `${target} kept running, and ` : ''}${hit} was ${action === 'off' ? 'switched off' : 'reset'}.`,
    missed: ({ by, target }) => `${by} believed that it fenced ${target}. In fact ${target} kept running.`,
    failed: ({ by, target }) => `${by} could not fence ${target}. A lost node’s resources wait until fencing succeeds.`,
    abandoned: ({ by, target }) => `${by} went down before it could fence ${target}.`,
  } as Record<ShotPhase, (shot: ShotView, keptRunning?: boolean) => string>,
  wait: {
    token: (nodes) => `The token no longer reaches ${nodes}. Nobody reacts until the token timeout runs out.`,
    consensus: (nodes) =>
      `Corosync on ${nodes} is finding out who is left. Silent nodes have until the consensus timeout to answer.`,
    qdevice: (nodes) => `The votes of ${nodes} cannot be counted until the quorum device answers.`,
    'last-man': (nodes) => `When the last man standing window ends, ${nodes} will expect fewer votes.`,
    watchdog: (nodes) => `Nothing feeds the watchdog of ${nodes}. When it runs out, it resets the machine.`,
    monitor: (nodes, id) =>
      `The next monitor of ${id} on ${nodes} will find a change that the cluster does not know of yet.`,
    monitoring: (nodes, id) => `The monitor of ${id} is running on ${nodes}. The cluster waits for its result.`,
    dampen: (_, name) => `The attribute ${name} has changed. The cluster acts on it only after the dampening delay.`,
    action: (nodes, action) => `The cluster waits for the result of ${action} on ${nodes}.`,
    start: (nodes, id) => `The cluster waits for ${id} to start on ${nodes}.`,
    stop: (nodes, id) => `The cluster waits for ${id} to stop on ${nodes}.`,
    promote: (nodes, id) => `The cluster waits for ${id} to be promoted on ${nodes}.`,
    demote: (nodes, id) => `The cluster waits for ${id} to be demoted on ${nodes}.`,
  } as Record<Exclude<WaitKind, `${string}fence${string}` | 'election' | Delay>, (nodes: string, id: string) => string>,
  delay: (node: string, timer: string) => `${node} waits for the ${timer} to end.`,
  gaveUp: (by: string, target: string, limit: number) =>
    `${by} gave up fencing ${target}: the failures have reached stonith-max-attempts=${limit}.`,
  notFenced: (by: string, target: string) => `${by} could not fence ${target}.`,
  awaitsDevice: (by: string, device: string | null) =>
    `${by} waits for ${device === null ? 'a fence device' : `the device “${device}”`} to report success. Only then is a takeover safe.`,
  awaitsDelay: (by: string) => `${by} first waits out its fence delay.`,
  awaitsFencing: 'The cluster can’t tell whether a lost node is off, so it takes over none of its resources.',
  noMoreAttempts: (limit: number) => `The cluster gave up: the failures have reached stonith-max-attempts=${limit}.`,
  believedRunning: 'believed running',
  unnoticed: (id: string, node: string, isMonitored: boolean) =>
    isMonitored
      ? `${id} has failed on ${node}, and nobody knows until the next monitor.`
      : `${id} has failed on ${node}, and no monitor is checking it.`,
  race: (one: string, other: string, delayed?: string) =>
    `Fence race: ${one} and ${other} try to fence each other. ${delayed ? `${delayed} must wait out a delay first.` : 'The faster one survives.'}`,
  raceWon: (winner: string, loser: string) => `${winner} won the fence race: it cut ${loser}’s power first.`,
  next: (step: string, node: string) => `Next, the cluster plans to ${step} on ${node}.`,
  blocked: (id: string, node: string) => `${id} is blocked on ${node}, and waits for an administrator.`,
  noQuorum: (nodes: string, votes: number, needed: number, waits: boolean) =>
    `The partition of ${nodes} has ${votes} of the ${needed} votes needed${waits ? ', and waits for quorum' : ''}.`,
  ignoresQuorum: (nodes: string) => `The partition of ${nodes} carries on without quorum (no-quorum-policy=ignore).`,
  noQuorumAnywhere: (partitions: string) => `No partition (${partitions}) has enough votes, so all wait for quorum.`,
  waitsForAll: (nodes: string) => `No quorum on ${nodes} until all nodes have been seen together (wait_for_all).`,
  election: (nodes: string) => `Nothing is decided on ${nodes} until a DC has been elected.`,
  master: (node: string) => `${node} sends VRRP advertisements. A backup takes over when it stops hearing them.`,
  masters: (nodes: string) => `Each master (${nodes}) keeps the address: VRRP has no quorum and no fencing.`,
  noTicket: (ticket: string) => `No site holds the ticket ${ticket}. Its resources wait until it is granted.`,
  allStandby: 'Every online node is in standby. Resources wait until one leaves standby.',
  returned: (node: string, by: string) => `${node} came back after ${by} fenced it.`,
  barred: (id: string, node: string) => `${id} cannot run on ${node} until its failure is repaired and then cleared.`,
  notReplicating: (volume: string) => `DRBD ${volume} is not in sync, so a copy may lack the latest writes.`,
  notStreaming: (node: string) => `The standby on ${node} is not streaming, so it may lack the latest writes.`,
  stalled: (node: string) => `Commits on ${node} wait for a synchronous standby that does not answer.`,
  wasFenced: (by: string) => `back after ${by} fenced it`,
  circles: (ring: string) => `The token circles ${ring}, which tells each node that the others are there.`,
};

export type MechanismMessages = typeof en;

const withDevice = (device: string | null) => (device === null ? '' : `${device} 장치로 `);

const ko: MechanismMessages = {
  lastCount: '이전 집계',
  tieBreaker: '타이브레이커',
  breaksTies: (node) => `반으로 나뉘면 ${node} 노드가 있는 쪽이 쿼럼을 유지합니다.`,
  deviceVoteExpires: '장치의 표가 곧 만료됩니다.',
  needed: (votes, device) => `쿼럼에 ${votes}표가 필요합니다.${device > 0 ? ` 쿼럼 장치가 ${device}표를 줍니다.` : ''}`,
  stillCounted: (nodes) => `${nodes}에서는 아직 멤버로 인식`,
  stray: (by, target) => `잘못 펜싱됨: ${by}의 대상은 ${target}`,
  timer: {
    token: () => '토큰 타임아웃',
    consensus: () => 'consensus 타임아웃',
    qdevice: () => '쿼럼 장치 응답 대기',
    'last-man': () => 'last man standing',
    election: () => 'DC 찾는 중',
    watchdog: () => '워치독 리셋까지',
    'fence-delay': (node) => `지연: ${node} 펜싱까지`,
    'fence-agent': (node) => `${node} 펜싱 중`,
    'self-fence': (node) => `${node} 워치독 대기`,
    monitor: (id) => `${id} 다음 모니터`,
    monitoring: (id) => `${id} 모니터 실행 중`,
    dampen: (name) => `${name} 반영 지연`,
    action: (action) => action,
    'transition-delay': () => 'transition-delay',
    'start-delay': (id) => `${id} start-delay`,
    remote: (node) => `${node} 응답 대기`,
    drbd: () => 'DRBD 피어 응답 대기',
    qnetd: () => 'qnetd 하트비트 대기',
    grace: () => 'NFS 유예 기간',
    'iscsi-ping': () => 'iSCSI 핑 타임아웃',
    iscsi: () => 'iSCSI 세션 복구 대기',
    vrrp: () => '마스터 광고 대기',
    lease: (ticket) => `${ticket} 임대 기간`,
    recheck: () => 'failure-timeout·시간 규칙',
    kdump: () => '크래시 덤프',
    restart: (unit) => `${unit} 재시작 대기`,
    start: (id) => `${id} 시작 중`,
    stop: (id) => `${id} 중지 중`,
    promote: (id) => `${id} 승격 중`,
    demote: (id) => `${id} 강등 중`,
  },
  step: {
    start: (id) => `${id} 시작`,
    stop: (id) => `${id} 중지`,
    promote: (id) => `${id} 승격`,
    demote: (id) => `${id} 강등`,
  },
  shot: {
    requested: ({ by, target }) => `${by}에서 ${target} 펜싱을 요청했습니다. 결과가 나와야 복구를 시작합니다.`,
    delayed: ({ by, target }) => plain`${by} 노드는 펜싱 지연 시간이 지나야 ${target} 노드를 펜싱할 수 있습니다.`,
    watchdog: ({ by, target }) =>
      plain`${by} 노드는 ${target}의 상태를 알 수 없어, 워치독이 동작하고도 남을 시간만큼 기다립니다.`,
    firing: ({ by, target, device }) =>
      plain`${by}에서 ${withDevice(device)}${target} 노드를 펜싱하고 있습니다. 결과가 나와야 복구를 시작합니다.`,
    done: ({ by, target, device }) => plain`${by}에서 ${withDevice(device)}${target} 노드를 펜싱했습니다.`,
    assumed: ({ by, target }) =>
      plain`${by} 노드는 충분히 기다렸으므로 워치독이 ${target} 노드를 리셋했다고 간주합니다.`,
    astray: ({ by, target, hit, action, state }, keptRunning) =>
      state !== 'done'
        ? plain`${by}에서 ${target} 노드를 펜싱하려 했지만, 장치는 ${hit}의 전원을 끊었습니다.`
        : plain`${by} 노드는 ${target} 노드를 펜싱했다고 믿었습니다. 실제로는 ${keptRunning ? `${target} 노드가 계속 동작했고 ` : ''}${hit} 머신이 ${action === 'off' ? '꺼졌습니다' : '리셋되었습니다'}.`,
    missed: ({ by, target }) => plain`${by} 노드는 ${target} 노드를 펜싱했다고 믿었지만, 그 노드는 계속 동작했습니다.`,
    failed: ({ by, target }) =>
      `${by}에서 ${target} 펜싱에 실패했습니다. 응답 없는 노드의 리소스는 펜싱에 성공해야 복구됩니다.`,
    abandoned: ({ by, target }) => plain`${by} 노드는 ${target} 노드를 펜싱하기 전에 다운되었습니다.`,
  },
  wait: {
    token: (nodes) => `${nodes}에 토큰이 오지 않습니다. 토큰 타임아웃이 지날 때까지는 아무도 대응하지 않습니다.`,
    consensus: (nodes) =>
      `${nodes}에서 남은 노드를 확인합니다. 응답 없는 노드는 합의(consensus) 타임아웃까지 기다립니다.`,
    qdevice: (nodes) => `쿼럼 장치가 응답해야 ${nodes}의 표를 집계할 수 있습니다.`,
    'last-man': (nodes) => `last man standing 대기 시간이 지나면 ${nodes}에서 기대 표 수를 낮춥니다.`,
    watchdog: (nodes) => `${nodes}의 워치독이 갱신되지 않습니다. 시간이 다 되면 머신이 리셋됩니다.`,
    monitor: (nodes, id) => `${nodes}에 생긴 변화를 클러스터는 ${id}의 다음 모니터 때 알게 됩니다.`,
    monitoring: (nodes, id) => `${nodes}에서 실행 중인 ${id} 모니터의 결과를 기다립니다.`,
    dampen: (_, name) => `${name} 속성이 바뀌었습니다. 클러스터는 반영 지연(dampen)이 끝나야 대응합니다.`,
    action: (nodes, action) => `${nodes}에서 ${action} 작업의 결과를 기다립니다.`,
    start: (nodes, id) => `${nodes}에서 ${id} 리소스가 시작되기를 기다립니다.`,
    stop: (nodes, id) => `${nodes}에서 ${id} 리소스가 중지되기를 기다립니다.`,
    promote: (nodes, id) => `${nodes}에서 ${id} 리소스가 승격되기를 기다립니다.`,
    demote: (nodes, id) => `${nodes}에서 ${id} 리소스가 강등되기를 기다립니다.`,
  },
  delay: (node, timer) => `${node}에서 타이머(${timer})가 끝나기를 기다립니다.`,
  gaveUp: (by, target, limit) =>
    `실패 횟수가 한도(stonith-max-attempts=${limit})에 이르러 ${by}에서 ${target} 펜싱을 포기했습니다.`,
  notFenced: (by, target) => `${by}에서 ${target} 펜싱에 실패했습니다.`,
  awaitsDevice: (by, device) =>
    `${by}에서 ${device ?? '펜스'} 장치의 성공 응답을 기다립니다. 그 뒤에야 안전하게 넘겨받을 수 있습니다.`,
  awaitsDelay: (by) => `${by}에서 먼저 펜싱 지연 시간이 지나기를 기다립니다.`,
  awaitsFencing: '응답 없는 노드가 꺼졌는지 알 수 없으므로 그 노드의 리소스를 넘겨받지 않습니다.',
  noMoreAttempts: (limit) => `실패 횟수가 한도(stonith-max-attempts=${limit})에 이르러 재시도를 멈췄습니다.`,
  believedRunning: '실행 중으로 인식',
  unnoticed: (id, node, isMonitored) =>
    isMonitored
      ? `${node}의 ${id} 리소스에 장애가 났지만 다음 모니터까지는 아무도 모릅니다.`
      : `${node}의 ${id} 리소스에 장애가 났지만 감시하는 모니터가 없습니다.`,
  race: (one, other, delayed) =>
    plain`펜스 레이스: ${one}, ${other} 노드가 서로를 펜싱하려 합니다. ${delayed ? `${delayed} 노드는 지연 시간을 기다려야 합니다.` : '빠른 쪽이 살아남습니다.'}`,
  raceWon: (winner, loser) => plain`${winner} 노드가 ${loser}의 전원을 먼저 끊어 펜스 레이스에서 이겼습니다.`,
  next: (step, node) => `이어서 ${node}에서 ${step} 작업을 할 계획입니다.`,
  blocked: (id, node) => `${id} 리소스가 ${node}에서 차단되어 관리자의 조치를 기다립니다.`,
  noQuorum: (nodes, votes, needed, waits) =>
    `${nodes} 파티션은 필요한 ${needed}표 중 ${votes}표뿐${waits ? '이어서 쿼럼을 기다립니다' : '입니다'}.`,
  ignoresQuorum: (nodes) => `${nodes} 파티션은 쿼럼 없이 계속 동작합니다(no-quorum-policy=ignore).`,
  noQuorumAnywhere: (partitions) => `어느 파티션(${partitions})도 표가 충분하지 않아 모두 쿼럼을 기다립니다.`,
  waitsForAll: (nodes) => `모든 노드가 한 번 모이기 전에는 ${nodes}에 쿼럼이 없습니다(wait_for_all).`,
  election: (nodes) => `${nodes}에서는 DC가 선출될 때까지 아무것도 결정하지 않습니다.`,
  master: (node) => `${node}에서 VRRP 광고를 보냅니다. 광고가 끊기면 백업이 주소를 넘겨받습니다.`,
  masters: (nodes) => `마스터(${nodes})가 저마다 주소를 갖고 있습니다. VRRP에는 쿼럼도 펜싱도 없습니다.`,
  noTicket: (ticket) => `${ticket} 티켓을 가진 사이트가 없어 리소스가 티켓을 기다립니다.`,
  allStandby: '온라인 노드가 모두 스탠바이 상태여서 리소스를 실행할 수 없습니다.',
  returned: (node, by) => plain`${by} 노드가 펜싱했던 ${node} 노드가 돌아왔습니다.`,
  barred: (id, node) => `원인을 고친 뒤 실패 기록을 지워야 ${node}에서 ${id} 리소스를 실행할 수 있습니다.`,
  notReplicating: (volume) => `DRBD ${volume} 볼륨이 동기화되지 않아 사본에 최신 데이터가 없을 수 있습니다.`,
  notStreaming: (node) => plain`${node} 노드로 복제되지 않아 최신 데이터가 없을 수 있습니다.`,
  stalled: (node) => `동기 스탠바이가 응답하지 않아 ${node}의 커밋이 대기합니다.`,
  wasFenced: (by) => `${by}에 의해 펜싱된 뒤 복귀`,
  circles: (ring) => `토큰이 ${ring} 순서로 돌며 노드들이 서로 살아 있음을 확인합니다.`,
};

export const mechanismMessages: Catalog<MechanismMessages> = { en, ko };
