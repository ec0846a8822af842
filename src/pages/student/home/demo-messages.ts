import { plain } from '../../../text/korean';
import type { Catalog } from '../../../text/translated';
import type { ScenarioId } from './demo-scenarios';
import type { Step } from './narration';

/** For each kind of step, its name and a sentence. */
type StepTexts = { [Kind in Step['kind']]: (step: Step & { kind: Kind }) => [string, string] };

const list = (names: readonly string[]) => names.join(', ');
const groups = (partitions: readonly (readonly string[])[]) => partitions.map((each) => `[${list(each)}]`).join(' ');

const en = {
  title: 'Try it here',
  scenario: 'Scenario',
  loading: 'Starting the cluster…',
  failed: 'The demo could not run. Reload the page to try again.',
  reset: 'Reset',
  again: 'Same cut, with fencing',
  runs: { unfenced: 'Without fencing', fenced: 'With fencing' },
  lost: (lost: number, confirmed: number) => `${lost} of ${confirmed} confirmed orders lost`,
  unreadable: (count: number) => `${count} unreadable`,
  learn: 'Read the chapter',
  log: 'What happens',
  facts: {
    service: (node: string, address: string) => ['Service', `Clients use ${address}, which ${node} holds now.`],
    quorum: (needed: number, all: number) => ['Quorum', `A partition needs ${needed} of the ${all} votes to run it.`],
    dc: (node: string) => ['DC', `${node} was elected to decide what runs where.`],
    fencing: (device: string) => [
      'Fencing',
      `The device “${device}” cuts a lost node’s power before another takes over.`,
    ],
    unfenced: () => ['Fencing', 'Disabled: nothing makes sure that a lost node has stopped.'],
  },
  waiting: 'This cluster is being simulated in your browser. Break it, and each step of its response appears here.',
  seconds: (seconds: string) => `${seconds} s`,
  scenarios: {
    failover: {
      name: 'Failover',
      text: 'Three nodes keep a web service available. It starts out on node1.',
      action: 'Cut node1’s power',
    },
    quorum: {
      name: 'Quorum',
      text: 'This time node1 stays alive, but loses contact with the other two.',
      action: 'Isolate node1',
    },
    'split-brain': {
      name: 'Split brain',
      text: 'Customers place orders. Two nodes share one disk, without fencing. What if they can’t hear each other?',
      action: 'Cut the link',
    },
    fencing: {
      name: 'Fencing',
      text: 'The same two nodes, but now each can power the other off.',
      action: 'Cut the link',
    },
  } satisfies Record<ScenarioId, unknown>,
  steps: {
    power: ({ node }) => ['Fault', `${node} loses power.`],
    cable: ({ node }) => ['Fault', `A network cable of ${node} is unplugged.`],
    cut: ({ node, peers }) => ['Fault', `${node} can no longer reach ${peers.join(' or ')}.`],
    token: () => ['Token timeout', 'Corosync notices that a node has gone silent.'],
    membership: ({ partitions }) => [
      'New membership',
      partitions.length > 1
        ? `The cluster splits into ${groups(partitions)}.`
        : `Remaining nodes: ${groups(partitions)}.`,
    ],
    rejoined: ({ partitions }) => ['Rejoined', `A node is back. The members are ${groups(partitions)}.`],
    quorum: ({ node, votes, of }) => [
      'Quorum lost',
      `${node} has ${votes} of ${of} votes, so it may not run resources.`,
    ],
    'two-quorums': () => [
      'Two quorums',
      'In two-node mode both sides keep quorum, and each thinks the other has failed.',
    ],
    fenced: ({ node, by }) => ['Fencing', `${by} power-cycles ${node}, so it can’t still be running the service.`],
    failover: ({ node }) => ['Failover', `The web service is running again, on ${node}.`],
    'split-brain': ({ nodes }) => [
      'Split brain',
      `${nodes.join(' and ')} both run the service, and write to the same disk.`,
    ],
  } as StepTexts,
};

const ko: typeof en = {
  title: '여기서 바로 해 보기',
  scenario: '시나리오',
  loading: '클러스터를 시작하는 중…',
  failed: '데모를 실행하지 못했습니다. 페이지를 새로 고치십시오.',
  reset: '초기화',
  again: '펜싱을 켜고 다시 끊기',
  runs: { unfenced: '펜싱이 없을 때', fenced: '펜싱이 있을 때' },
  lost: (lost, confirmed) => `확정된 주문 ${confirmed}건 중 ${lost}건 유실`,
  unreadable: (count) => `${count}건 읽기 불가`,
  learn: '관련 장 읽기',
  log: '진행 과정',
  facts: {
    service: (node, address) => ['서비스', `클라이언트는 ${address} 주소로 접속하며, 지금은 ${node}에서 응답합니다.`],
    quorum: (needed, all) => ['쿼럼', `${all}표 중 ${needed}표를 가진 파티션이 서비스를 실행할 수 있습니다.`],
    dc: (node) => ['DC', plain`선출된 ${node} 노드가 무엇을 어디서 실행할지 결정합니다.`],
    fencing: (device) => ['펜싱', `서비스를 넘겨받기 전에 ${device} 장치로 응답 없는 노드의 전원을 끊습니다.`],
    unfenced: () => ['펜싱', '꺼져 있습니다. 응답 없는 노드가 정말 멈췄는지 보장할 수 없습니다.'],
  },
  waiting:
    '지금 브라우저 안에서 시뮬레이션 중인 클러스터입니다. 장애를 일으키면 클러스터의 대응이 여기에 차례로 표시됩니다.',
  seconds: (seconds) => `${seconds}초`,
  scenarios: {
    failover: {
      name: '페일오버',
      text: '노드 3대가 웹 서비스를 지킵니다. 서비스는 node1에서 시작합니다.',
      action: 'node1 전원 끊기',
    },
    quorum: {
      name: '쿼럼',
      text: '이번에는 node1이 살아 있는 채로 다른 노드와 통신만 끊깁니다.',
      action: 'node1 격리하기',
    },
    'split-brain': {
      name: '스플릿 브레인',
      text: '주문이 계속 들어옵니다. 두 노드가 펜싱 없이 디스크 하나를 공유합니다. 통신이 끊기면 어떻게 될까요?',
      action: '링크 끊기',
    },
    fencing: {
      name: '펜싱',
      text: '같은 2노드 클러스터이지만 이제 서로의 전원을 끌 수 있습니다.',
      action: '링크 끊기',
    },
  },
  steps: {
    power: ({ node }) => ['장애 발생', `${node}의 전원이 꺼졌습니다.`],
    cable: ({ node }) => ['장애 발생', `${node}의 네트워크 케이블이 빠졌습니다.`],
    cut: ({ node, peers }) => ['장애 발생', plain`${node}에서 ${list(peers)} 노드로 가는 통신이 끊겼습니다.`],
    token: () => ['토큰 타임아웃', 'Corosync가 응답 없는 노드를 감지했습니다.'],
    membership: ({ partitions }) => [
      '새 멤버십',
      partitions.length > 1 ? `클러스터가 나뉘었습니다: ${groups(partitions)}` : `남은 노드: ${groups(partitions)}`,
    ],
    rejoined: ({ partitions }) => ['재합류', `노드가 돌아왔습니다. 현재 멤버: ${groups(partitions)}`],
    quorum: ({ node, votes, of }) => [
      '쿼럼 상실',
      plain`${node} 노드는 ${of}표 중 ${votes}표뿐이어서 리소스를 실행할 수 없습니다.`,
    ],
    'two-quorums': () => ['양쪽 모두 쿼럼', '2노드 모드에서는 양쪽 모두 쿼럼을 유지한 채 상대가 멈췄다고 판단합니다.'],
    fenced: ({ node, by }) => ['펜싱', `중복 실행을 막기 위해 ${by}에서 ${node}의 전원을 껐다 켰습니다.`],
    failover: ({ node }) => ['페일오버', `웹 서비스가 ${node}에서 다시 실행됩니다.`],
    'split-brain': ({ nodes }) => ['스플릿 브레인', `${list(nodes)} 양쪽에서 서비스가 실행되어 같은 디스크에 씁니다.`],
  },
};

export const demoMessages: Catalog<typeof en> = { en, ko };
