import type { Catalog } from '../../text/translated';

const en = {
  apart: (viewers: string, gap: string, finding: string) =>
    `The statuses of ${viewers}, dated ${gap} apart, ${finding}.`,
  together: (viewers: string, finding: string) =>
    `The statuses of ${viewers}, which have the same timestamp, ${finding}.`,
  undated: (viewers: string, finding: string) => `The statuses of ${viewers} ${finding}. Not all of them have a date.`,
  difference: {
    partitions: 'show separate partitions',
    members: 'list different members',
    state: 'show the same members in different states',
  },
  pastPartitions: 'showed separate partitions',
  superseded: 'That was before the last status.',
  members: (viewer: string, members: string) => `Members according to ${viewer}: ${members}.`,
  partition: (members: string, isQuorate: boolean | null, isPast: boolean) =>
    `One partition ${isPast ? 'had' : 'has'} ${members}${isQuorate === null ? '' : isQuorate ? ', with quorum' : ', without quorum'}.`,
  strangers:
    'They don’t list each other’s nodes at all. If these are meant to be one cluster, they have not joined each other.',
  doubled: (names: string, nodes: string) => `Shown as running on ${nodes}: ${names}.`,
  promotedTwice: (names: string, nodes: string) => `Shown as promoted on ${nodes}: ${names}.`,
  splitBrain: 'That is a split brain.',
  possibleSplitBrain: 'If both statuses held at the same time, that is a split brain.',
  pastSplitBrain: 'That was a split brain.',
  possiblePastSplitBrain: 'If both statuses held at the same time, that was a split brain.',
  unlessCloned: 'A listing by node doesn’t show clones. For any other resource, that points to a split brain.',
  unlessIndependent:
    'That is harmless for a bundle’s replica, unless it has an address or storage of its own. The statuses don’t show that.',
  seenFrom: (viewer: string, text: string) => `Seen from ${viewer}: ${text}`,
  accordingTo: (place: string, text: string) => `According to ${place}: ${text}`,
  separate: (viewers: string) =>
    `${viewers} are not in one partition. On each, compare "corosync-quorumtool -s", corosync.conf and the authkey, and check the network and the firewall.`,
  stopOneSide: 'First make sure that only one side runs the resources. Data that both have written may be damaged.',
  possibleDamage: (names: string) =>
    `Active on both sides during the split: ${names}. Data that both sides wrote then may be damaged.`,
  possiblySeparate:
    'These statuses don’t show whether they held at the same time, or the membership changed in between. Run "corosync-quorumtool -s" on all nodes at the same time.',
  unordered: 'These statuses don’t show which of them is current. Run "crm_mon -1rf" on each node again.',
  checkBothSides: 'Make sure that only one side runs the resources.',
};

const ko: typeof en = {
  apart: (viewers, gap, finding) => `${viewers}의 상태 출력은 ${finding}. 출력에 적힌 시각은 ${gap} 차이가 납니다.`,
  together: (viewers, finding) => `${viewers}의 상태 출력은 ${finding}. 출력에 적힌 시각은 같습니다.`,
  undated: (viewers, finding) => `${viewers}의 상태 출력은 ${finding}. 날짜가 없는 출력이 있습니다.`,
  difference: {
    partitions: '서로 다른 파티션을 보여 줍니다',
    members: '멤버 목록이 서로 다릅니다',
    state: '멤버가 같지만 내용이 서로 다릅니다',
  },
  pastPartitions: '서로 다른 파티션을 보여 주었습니다',
  superseded: '마지막 상태 출력보다 앞선 시점의 일입니다.',
  members: (viewer, members) => `${viewer} 기준 멤버: ${members}.`,
  partition: (members, isQuorate, isPast) => {
    const tense = isPast ? '었' : '';
    const quorum = isQuorate === null ? '' : `고 쿼럼이 ${isQuorate ? '있' : '없'}${tense}`;

    return `한 파티션에는 ${members} 노드가 있${tense}${quorum}습니다.`;
  },
  strangers: '각 출력에 상대 노드가 전혀 나오지 않습니다. 하나의 클러스터여야 한다면 아직 서로 합류하지 못한 것입니다.',
  doubled: (names, nodes) => `${nodes}에서 모두 실행 중으로 나오는 리소스: ${names}.`,
  promotedTwice: (names, nodes) => `${nodes}에서 모두 승격된 것으로 나오는 리소스: ${names}.`,
  splitBrain: '스플릿 브레인입니다.',
  possibleSplitBrain: '두 출력이 같은 시점의 상태라면 스플릿 브레인입니다.',
  pastSplitBrain: '스플릿 브레인이었습니다.',
  possiblePastSplitBrain: '두 출력이 같은 시점의 상태라면 스플릿 브레인이었습니다.',
  unlessCloned: '노드별 목록에는 클론 여부가 나오지 않습니다. 클론이 아닌 리소스라면 스플릿 브레인일 수 있습니다.',
  unlessIndependent:
    '번들의 레플리카에 고유한 주소나 스토리지가 없다면 문제가 되지 않습니다. 상태 출력으로는 이를 알 수 없습니다.',
  seenFrom: (viewer, text) => `${viewer}에서 본 상태: ${text}`,
  accordingTo: (place, text) => `${place} 기준: ${text}`,
  separate: (viewers) =>
    `${viewers} 노드가 같은 파티션에 있지 않습니다. 각 노드에서 "corosync-quorumtool -s", corosync.conf, authkey를 비교하고 네트워크와 방화벽을 확인하십시오.`,
  stopOneSide: '먼저 한쪽에서만 리소스가 실행되게 하십시오. 양쪽에서 기록한 데이터는 손상되었을 수 있습니다.',
  possibleDamage: (names) =>
    `파티션이 나뉜 동안 양쪽에서 활성화되었던 리소스: ${names}. 그때 양쪽에서 기록한 데이터는 손상되었을 수 있습니다.`,
  possiblySeparate:
    '이 출력들이 같은 시점의 상태인지, 그사이에 멤버십이 바뀐 것인지는 알 수 없습니다. 모든 노드에서 "corosync-quorumtool -s"를 동시에 실행하십시오.',
  unordered: '어느 출력이 현재 상태인지 알 수 없습니다. 각 노드에서 "crm_mon -1rf"를 다시 실행하십시오.',
  checkBothSides: '리소스가 한쪽에서만 실행되는지 확인하십시오.',
};

export const viewMessages: Catalog<typeof en> = { en, ko };
