import type { Catalog } from '../../text/translated';

/** What a single line states, where nothing links it to the others. */

const en = {
  succeeded: (task: string, name: string, node: string) => `The ${task} of ${name} succeeded on ${node}.`,
  requested: (task: string, name: string, node: string) => `The ${task} of ${name} on ${node} was requested.`,
  stranded: (task: string, name: string, node: string) =>
    `The ${task} of ${name} could not run, since ${node} was offline.`,
  dcLost: (node: string, dc: string) => `${node} reported that the DC, ${dc}, was gone.`,
  fenceDelayed: (node: string, time: string) => `${node} delayed a fencing by ${time}, as configured.`,
  formed: (node: string) => `Corosync on ${node} formed a new membership.`,
  reformed: (node: string, count: number) =>
    `Corosync on ${node} formed a new membership ${count} times, and those lines name no node that joined or left.`,
  fetchCluster: 'For the cluster’s side, run "journalctl -u pacemaker -u corosync" on every node.',
  hadQuorum: (node: string) => `${node} was in a partition with quorum.`,
  service: {
    starting: (name: string, node: string) => `${name} was starting on ${node}.`,
    stopping: (name: string, node: string) => `${name} began to shut down on ${node}.`,
    stopped: (name: string, node: string) => `${name} stopped on ${node}.`,
  },
  systemError: (daemon: string, node: string, error: string) =>
    `${daemon} on ${node} reported the system error "${error}".`,
  planned: (action: string) => `The scheduler planned: ${action}.`,
  blocked: (action: string) => `This action was blocked: ${action}.`,
  unclean: (node: string, reason: string) => `The scheduler considered ${node} unclean (${reason}).`,
  toBeFenced: (node: string) => `The scheduler decided to fence ${node}.`,
  fenceRequested: (node: string) => `The fencing of ${node} was requested.`,
  fenceResult: (node: string, result: string) => `The fencing of ${node} ended with "${result}".`,
  lost: (daemon: string, node: string, peer: string) => `${daemon} on ${node} reported ${peer} as lost.`,
  link: (link: string, node: string, peer: string, isUp: boolean) =>
    `Corosync’s link ${link} ${peer ? `from ${node} to ${peer}` : `on ${node}`} ${isUp ? 'came up' : 'went down'}.`,
  severity: { error: 'an error', warning: 'a warning', none: 'a message' },
  logged: (daemon: string, role: string, node: string, kind: string) =>
    `${daemon}${role && ` (${role})`}${node && ` on ${node}`} logged ${kind}`,
  bare: (kind: string) => `The text has ${kind}`,
  similar: (count: number) => `(${count} similar lines)`,
  justBefore: (sentence: string) => `Just before, though not proven to be the cause: ${sentence}`,
  errorsElsewhere:
    'All these lines are at the level info or debug. Any warnings or errors would be elsewhere in the log.',
  noErrorFound: 'Quorate found no line that is marked as an error or a warning.',
  fetch: (commands: string, node: string) => `On ${node || 'the node that wrote these lines'}, run ${commands}.`,
  status: {
    listed: (name: string, state: string) => `The scheduler listed ${name} as "${state}".`,
    left: (name: string, state: string) => `The scheduler planned no change for ${name} (${state}).`,
    nowhere: (name: string) => `The scheduler found no node on which ${name} may run.`,
    failures: (name: string, count: string, node: string) => `The fail count of ${name} on ${node} was ${count}.`,
  },
  omitted: (count: number) => `Lines left out here: ${count}.`,
};

const ko: typeof en = {
  succeeded: (task, name, node) => `${node}에서 ${name} 리소스의 ${task} 작업이 성공했습니다.`,
  requested: (task, name, node) => `${node}에서 ${name} 리소스의 ${task} 작업이 요청되었습니다.`,
  stranded: (task, name, node) => `${node} 노드가 오프라인이어서 ${name} 리소스의 ${task} 작업을 실행할 수 없었습니다.`,
  dcLost: (node, dc) => `${node} 노드가 DC인 ${dc} 노드의 이탈을 보고했습니다.`,
  fenceDelayed: (node, time) => `${node} 노드가 설정에 따라 펜싱을 ${time} 늦췄습니다.`,
  formed: (node) => `${node}의 corosync가 새 멤버십을 구성했습니다.`,
  reformed: (node, count) =>
    `${node}의 corosync가 멤버십을 ${count}번 새로 구성했으며, 해당 줄에는 합류하거나 이탈한 노드가 적혀 있지 않습니다.`,
  fetchCluster: '클러스터 쪽 기록을 보려면 모든 노드에서 "journalctl -u pacemaker -u corosync" 명령을 실행하십시오.',
  hadQuorum: (node) => `${node} 노드가 속한 파티션에 쿼럼이 있었습니다.`,
  service: {
    starting: (name, node) => `${node}에서 ${name} 서비스가 시작 중이었습니다.`,
    stopping: (name, node) => `${node}에서 ${name} 서비스가 종료를 시작했습니다.`,
    stopped: (name, node) => `${node}에서 ${name} 서비스가 중지했습니다.`,
  },
  systemError: (daemon, node, error) => `${node}에서 ${daemon} 프로세스가 시스템 오류("${error}")를 보고했습니다.`,
  planned: (action) => `스케줄러의 계획: ${action}.`,
  blocked: (action) => `차단된 작업: ${action}.`,
  unclean: (node, reason) => `스케줄러가 ${node} 노드를 unclean 상태로 판단했습니다(${reason}).`,
  toBeFenced: (node) => `스케줄러가 ${node} 노드를 펜싱하기로 했습니다.`,
  fenceRequested: (node) => `${node} 노드의 펜싱이 요청되었습니다.`,
  fenceResult: (node, result) => `${node} 노드의 펜싱 결과는 "${result}"입니다.`,
  lost: (daemon, node, peer) => `${node}의 ${daemon} 데몬이 ${peer} 노드와 연결이 끊겼다고 보고했습니다.`,
  link: (link, node, peer, isUp) =>
    `${peer ? `${node}에서 ${peer} 노드로 가는` : `${node}의`} corosync ${link}번 링크가 ${isUp ? '연결되었습니다' : '끊겼습니다'}.`,
  severity: { error: '오류', warning: '경고', none: '메시지' },
  logged: (daemon, role, node, kind) =>
    `${node && `${node}에서 `}${daemon}${role && `(${role})`} 프로그램이 ${kind}를 기록했습니다`,
  bare: (kind) => `입력에 ${kind}가 있습니다`,
  similar: (count) => `(비슷한 줄 ${count}개)`,
  justBefore: (sentence) => `그 직전의 기록이며, 원인으로 확인된 것은 아닙니다. ${sentence}`,
  errorsElsewhere: '모두 info나 debug 수준의 줄입니다. 경고나 오류가 있다면 로그의 다른 부분에 있습니다.',
  noErrorFound: '오류나 경고로 표시된 줄은 찾지 못했습니다.',
  fetch: (commands, node) => `${node || '이 로그를 남긴 노드'}에서 ${commands} 명령을 실행하십시오.`,
  status: {
    listed: (name, state) => `스케줄러가 ${name}의 상태를 "${state}" 값으로 기록했습니다.`,
    left: (name, state) => `스케줄러가 ${name} 리소스를 그대로 두기로 했습니다(${state}).`,
    nowhere: (name) => `스케줄러가 ${name} 리소스를 실행할 수 있는 노드를 찾지 못했습니다.`,
    failures: (name, count, node) => `당시 ${node}에서 ${name} 리소스의 실패 횟수는 ${count}입니다.`,
  },
  omitted: (count) => `여기서 ${count}줄을 생략했습니다.`,
};

export const lineMessages: Catalog<typeof en> = { en, ko };
