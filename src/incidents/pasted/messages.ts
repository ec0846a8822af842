import { type Catalog, inBoth, type Translated } from '../../text/translated';
import { printable } from '../problems';

const en = {
  status:
    'A status shows one moment, and the failures that have not been cleaned up. It does not show how long anything was down. "pcs cluster report" collects the logs, which do.',
  noResources: 'Resources may be missing from this status. "crm_mon -1rf" lists all.',
  noNodes: 'Nodes are missing from this status.',
  undated: (places: string) =>
    `These lines have no date, so any time shown for them is not when it happened: ${places}.`,
  several: (count: number, place: string) => `There are ${count} statuses. The state at the end is that of ${place}.`,
  otherClusters: (names: string) =>
    `The statuses of other clusters were not used: ${names}. Open each cluster’s text separately.`,
  unread: (places: string) => `These lines were not used: ${places}.`,
  quorumtool: (places: string) =>
    `The output of corosync-quorumtool (${places}) was not read, so nothing here rests on its votes or members. Paste "pcs status" or "crm_mon -1rf" from the same nodes.`,
  configuration:
    'The configuration was read from text, which lacks the operation history and the order of the resources. Where nodes tie, the placement may differ. "cibadmin --query" prints all of it.',
  lost: (places: string) =>
    `These lines of the configuration could not be read, or name something that the text lacks, and are left out: ${places}.`,
  cut: (places: string) => `These definitions seem to be cut off, so settings may be missing: ${places}.`,
  lacking: (parts: string) => `The text does not show these parts of the configuration: ${parts}.`,
  nodeAttributes:
    'The text of pcs lacks the attributes of the nodes, such as standby, so the placement may differ. Add the output of "pcs node attribute".',
  testedAttributes: (names: string) =>
    `The placement may be wrong, since constraints depend on node attributes that the text lacks: ${names}.`,
  partlyReviewed:
    'An incomplete configuration is reviewed only for the settings that it shows, not for missing fence devices, constraints or monitors.',
  drbd: (name: string, role: string, disks: readonly string[], connections: string, peerDisks: string) =>
    `${name} is ${role}, and its ${disks.length > 1 ? 'disks are' : 'disk is'} ${disks.join(', ')}.${connections && ` Connection: ${connections}.`}${peerDisks && ` Peer disk: ${peerDisks}.`}`,
  drbdDisconnected: (resource: string) => `DRBD’s status shows ${resource} disconnected from a peer.`,
  drbdPrimaries: (resource: string, hosts: string) =>
    `${resource} is shown as Primary and disconnected on several nodes (${hosts}), so its copies may have diverged.`,
  drbdInTurn: (resource: string, hosts: string) =>
    `Several nodes (${hosts}) each show ${resource} as Primary and its peers as Secondary, so their outputs are from different moments. Check each node again.`,
  drbdStale: (resource: string) => `DRBD’s status shows a copy of ${resource} that is not up to date.`,
  drbdDiskless: (resource: string) =>
    `DRBD’s status shows ${resource} without a disk on a node. That is a fault, unless the node is a diskless client.`,
  drbdConnectedElsewhere: (resource: string) =>
    `Another output shows ${resource} connected, and it isn’t known which is newer. Check each node again.`,
  drbdUnordered: (resource: string) =>
    `Another output shows nothing wrong with ${resource}, and it isn’t known which is newer. Check each node again.`,
  beforePromotion: (names: string) =>
    `This list ends before the promotion of ${names}, which waits until the agent has set its promotion scores. Resources that depend on it start after that.`,
  defined: (part: string, items: string) => `The text has these ${part}: ${items}.`,
  part: {
    nodes: 'nodes',
    resources: 'resources',
    fencing: 'fence devices',
    constraints: 'constraints',
    properties: 'cluster properties',
    utilization: 'node capacities ("pcs node utilization")',
  },
  disabled: (names: string) => `Disabled in the configuration: ${names}.`,
  unclean: (names: string, nodes: string) => `The state of ${names} on ${nodes} is unknown until fencing succeeds.`,
  pending: (names: string, nodes: string, state: string) => `The status shows ${names} as "${state}" on ${nodes}.`,
  doubled: (names: string, nodes: string) => `Active on several nodes at once (${nodes}): ${names}.`,
  absent: (names: string, nodes: string) => `No instance of ${names} is running on ${nodes}.`,
  disconnected: (resource: string, node: string) =>
    `${resource} is not replicating to ${node} (${resource}-data-status is DISCONNECT), so it can’t be promoted there.`,
  unknownTarget: (name: string) =>
    `The fencing of ${name} failed, but the status lists no node of that name. Compare it with "crm_node -l".`,
  onlyHeuristics:
    'The only fence agent in the status is fence_heuristics_ping, which switches nothing off. It belongs in a fencing level together with a real device.',
  noDeviceRuns: (names: string) =>
    `No fence device is running (${names}). The cluster may still use a stopped one, but nothing shows that it works.`,
  unfencing: (names: string) =>
    `The fence device ${names} also has to unfence each node before resources can start there, and that may have failed. Check with "stonith_admin --history '*'".`,
  noDc: 'No DC has been elected, so the states of the nodes and resources are not known yet.',
  warning: (text: string) => `The status reports: "${text}"`,
  down: (names: string) => `The status shows ${names} as stopped or failed. It does not show since when.`,
  unpromoted: (names: string) =>
    `The status shows no promoted instance of ${names}. It does not show since when. Check the promotion scores with "crm_mon -1A", and look for a ban of the promoted role with "pcs constraint --full".`,
  nothingDown: 'No enabled resource that the status lists is down. An earlier outage would not show in it.',
  earlierStatus: 'An earlier status',
  otherStatus: 'Another status',
  wasDown: (status: string, names: string) =>
    `${status} shows ${names} as stopped or failed. It does not show for how long.`,
  wasUnpromoted: (status: string, names: string) =>
    `${status} shows no promoted instance of ${names}. It does not show for how long.`,
  hadNoQuorum: 'Its partition had no quorum, and it does not show what ran outside that partition.',
  unlistedAtEnd: (names: string) =>
    `The last status doesn’t list ${names} by name. That may mean deleted, hidden, or shown under another name.`,
  spareReplicas: (names: string) => `These replicas are stopped, while others of the same bundle run: ${names}.`,
  omittedFailures:
    'The last status has no header and lists no failures, so it doesn’t show whether the earlier ones were cleaned up or left out. Check with "crm_mon -1rf".',
  nothingDownAtEnd: 'No enabled resource that the last status lists is down.',
};

const ko: typeof en = {
  status:
    '상태 출력에는 한 시점의 상태와 아직 정리하지 않은 실패만 나오며, 중단된 기간은 나오지 않습니다. 기간을 알려면 "pcs cluster report"로 로그를 수집하십시오.',
  noResources: '이 상태 출력에는 빠진 리소스가 있을 수 있습니다. "crm_mon -1rf"는 모든 리소스를 보여 줍니다.',
  noNodes: '이 상태 출력에는 빠진 노드가 있습니다.',
  undated: (places) => `다음 줄에는 날짜가 없으므로 표시된 시각은 실제 발생 시각이 아닙니다: ${places}.`,
  several: (count, place) => `상태 출력이 ${count}개 있습니다. 마지막 상태는 ${place}의 출력을 따릅니다.`,
  otherClusters: (names) =>
    `다른 클러스터(${names})의 상태 출력은 사용하지 않았습니다. 각 클러스터의 출력을 따로 여십시오.`,
  unread: (places) => `사용하지 않은 줄: ${places}.`,
  quorumtool: (places) =>
    `corosync-quorumtool의 출력(${places})은 읽지 않았으므로 그 투표 수와 멤버는 반영되지 않았습니다. 같은 노드의 "pcs status"나 "crm_mon -1rf" 출력을 붙여 넣으십시오.`,
  configuration:
    '구성을 텍스트에서 읽었습니다. 텍스트에는 작업 이력과 리소스 순서가 없어, 노드의 점수가 같으면 배치가 다를 수 있습니다. 전체 구성은 "cibadmin --query"로 얻을 수 있습니다.',
  lost: (places) => `읽을 수 없거나 텍스트에 없는 대상을 가리켜서 구성에서 제외한 줄: ${places}.`,
  cut: (places) => `다음 정의는 중간에 잘린 것으로 보이므로 빠진 설정이 있을 수 있습니다: ${places}.`,
  lacking: (parts) => `텍스트에 나오지 않는 구성: ${parts}.`,
  nodeAttributes:
    'pcs의 출력에는 standby 같은 노드 속성이 없어 배치가 다를 수 있습니다. "pcs node attribute"의 출력을 추가하십시오.',
  testedAttributes: (names) =>
    `텍스트에 없는 노드 속성을 제약 조건이 사용하므로 배치가 실제와 다를 수 있습니다: ${names}.`,
  partlyReviewed:
    '불완전한 구성은 텍스트에 나온 설정만 검토하며, 펜스 장치, 제약 조건, 모니터가 빠졌는지는 검토하지 않습니다.',
  drbd: (name, role, disks, connections, peerDisks) =>
    `${name}의 역할은 ${role}, 디스크 상태는 ${disks.join(', ')}입니다.${connections && ` 연결 상태: ${connections}.`}${peerDisks && ` 상대 노드의 디스크 상태: ${peerDisks}.`}`,
  drbdDisconnected: (resource) => `DRBD 상태 출력에 따르면 ${resource} 리소스는 상대 노드와 연결이 끊겨 있습니다.`,
  drbdPrimaries: (resource, hosts) =>
    `${resource} 리소스가 여러 노드(${hosts})에서 연결이 끊긴 Primary로 나옵니다. 사본의 데이터가 서로 달라졌을 수 있습니다.`,
  drbdInTurn: (resource, hosts) =>
    `여러 노드(${hosts})가 각각 ${resource} 리소스를 자신은 Primary, 상대는 Secondary로 보여 주므로 서로 다른 시점의 출력입니다. 각 노드에서 다시 확인하십시오.`,
  drbdStale: (resource) => `DRBD 상태 출력에 최신 상태가 아닌 ${resource} 사본이 있습니다.`,
  drbdDiskless: (resource) =>
    `DRBD 상태 출력에 따르면 ${resource} 리소스의 디스크가 없는 노드가 있습니다. 디스크 없는 클라이언트로 구성한 노드가 아니라면 장애입니다.`,
  drbdConnectedElsewhere: (resource) =>
    `다른 출력에서는 ${resource} 리소스가 연결되어 있으며, 어느 출력이 최신인지는 알 수 없습니다. 각 노드에서 다시 확인하십시오.`,
  drbdUnordered: (resource) =>
    `다른 출력에서는 ${resource} 리소스에 문제가 없으며, 어느 출력이 최신인지는 알 수 없습니다. 각 노드에서 다시 확인하십시오.`,
  beforePromotion: (names) =>
    `이 목록은 ${names}의 승격 직전까지입니다. 승격은 에이전트가 승격 점수를 설정한 뒤에 이루어지고, 승격에 의존하는 리소스는 그다음에 시작됩니다.`,
  defined: (part, items) => `텍스트에 나오는 ${part}: ${items}.`,
  part: {
    nodes: '노드',
    resources: '리소스',
    fencing: '펜스 장치',
    constraints: '제약 조건',
    properties: '클러스터 속성',
    utilization: '노드 용량("pcs node utilization")',
  },
  disabled: (names) => `구성에서 비활성화한 리소스: ${names}.`,
  unclean: (names, nodes) => `${nodes}에 있던 ${names}의 상태는 펜싱이 성공할 때까지 알 수 없습니다.`,
  pending: (names, nodes, state) => `${nodes}에서 ${names}의 상태는 "${state}"입니다.`,
  doubled: (names, nodes) => `여러 노드(${nodes})에서 동시에 활성화된 리소스: ${names}.`,
  absent: (names, nodes) => `${nodes}에는 실행 중인 ${names} 인스턴스가 없습니다.`,
  disconnected: (resource, node) =>
    `${node}의 ${resource} 리소스는 복제가 끊겨 있어(${resource}-data-status: DISCONNECT) 승격될 수 없습니다.`,
  unknownTarget: (name) =>
    `${name} 대상의 펜싱이 실패했지만, 상태 출력에는 그런 이름의 노드가 없습니다. "crm_node -l"의 이름과 비교하십시오.`,
  onlyHeuristics:
    '상태 출력의 펜스 에이전트는 fence_heuristics_ping뿐이며, 이 에이전트는 노드를 끄지 못합니다. 실제 펜스 장치와 함께 한 펜싱 레벨에 넣어야 합니다.',
  noDeviceRuns: (names) =>
    `실행 중인 펜스 장치가 없습니다(${names}). 중지된 장치도 펜싱에 쓰일 수 있지만, 동작한다는 근거는 없습니다.`,
  unfencing: (names) =>
    `펜스 장치 ${names}에서 노드를 언펜싱(unfencing)해야 그 노드에서 리소스가 시작되는데, 언펜싱이 실패했을 수 있습니다. "stonith_admin --history '*'"로 확인하십시오.`,
  noDc: 'DC가 선출되지 않아 노드와 리소스의 상태를 아직 알 수 없습니다.',
  warning: (text) => `상태 출력의 경고: "${text}"`,
  down: (names) => `상태 출력에서 ${names} 리소스는 중지 또는 실패 상태입니다. 언제부터인지는 알 수 없습니다.`,
  unpromoted: (names) =>
    `상태 출력에 ${names}의 승격된 인스턴스가 없습니다. 언제부터인지는 알 수 없습니다. "crm_mon -1A"로 승격 점수를, "pcs constraint --full"로 승격을 금지하는 제약 조건을 확인하십시오.`,
  nothingDown:
    '상태 출력에 나온 리소스 중 비활성화한 것 외에는 중단된 것이 없습니다. 이전의 중단은 이 출력으로 알 수 없습니다.',
  earlierStatus: '이전 상태 출력',
  otherStatus: '다른 상태 출력',
  wasDown: (status, names) => `${status}에서 ${names} 리소스는 중지 또는 실패 상태였습니다. 그 기간은 알 수 없습니다.`,
  wasUnpromoted: (status, names) => `${status}에는 ${names}의 승격된 인스턴스가 없었습니다. 그 기간은 알 수 없습니다.`,
  hadNoQuorum: '쿼럼이 없는 파티션의 출력이므로 그 파티션 밖에서 무엇이 실행되었는지는 알 수 없습니다.',
  unlistedAtEnd: (names) =>
    `마지막 상태 출력에는 ${names} 리소스의 이름이 나오지 않습니다. 삭제되었거나, 숨겨졌거나, 다른 이름으로 표시된 것일 수 있습니다.`,
  spareReplicas: (names) => `같은 번들의 다른 레플리카는 실행 중이지만 다음 레플리카는 중지되어 있습니다: ${names}.`,
  omittedFailures:
    '마지막 상태 출력에는 머리글과 실패 기록이 없어, 앞선 실패가 정리된 것인지 생략된 것인지 알 수 없습니다. "crm_mon -1rf"로 확인하십시오.',
  nothingDownAtEnd: '마지막 상태 출력에 나온 리소스 중 비활성화한 것 외에는 중단된 것이 없습니다.',
};

const pastedMessages: Catalog<typeof en> = { en, ko };

export const say = (words: (t: typeof en) => string): Translated =>
  inBoth((language) => printable(words(pastedMessages[language])));
