import type { QuorumExplanation, QuorumFlag } from '../../../corosync/explanation';
import type { Catalog } from '../../messages/catalog';

type Reason = QuorumExplanation['reason'];
type Numbers = Pick<QuorumExplanation, 'votes' | 'expected' | 'needed'>;

const en = {
  title: 'Quorum',
  quorate: 'has quorum',
  inquorate: 'no quorum',
  reason: {
    majority: ({ votes, expected, needed }) => `${votes} of ${expected} votes are here, and ${needed} are enough.`,
    'two-node': () => 'With two_node one vote is enough. Fencing decides who survives.',
    'tie-won': () => 'Exactly half of the votes are here, and so is the node that breaks the tie.',
    'tie-lost': () => 'Exactly half of the votes are here, but the node that breaks the tie is on the other side.',
    waiting: ({ votes, expected }) =>
      `wait_for_all: all nodes must have met once; ${votes} of ${expected} votes are here.`,
    'no-majority': ({ votes, expected, needed }) => `${votes} of ${expected} votes are here, and ${needed} are needed.`,
  } as Record<Reason, (numbers: Numbers) => string>,
  formula: 'Needed',
  here: (name: string, votes: number) => `${name} is here (votes: ${votes})`,
  away: (name: string, votes: number) => `${name} isn't here (votes: ${votes})`,
  device: 'quorum device',
  decided: (options: string) => `Without ${options} it would be the other way round.`,
  next: (seconds: number, expected: number, needed: number) =>
    `last_man_standing: ${seconds} s after the loss only ${expected} votes are expected, and ${needed} needed.`,
  suppose: 'What if',
  supposing: 'The same nodes, had the cluster been set up so from the start:',
  refused: 'corosync would not start so:',
  command: 'To set it up so, with the cluster stopped:',
  option: {
    two_node: 'two nodes need one vote',
    wait_for_all: 'all must have met once',
    auto_tie_breaker: 'half is enough for the side with the lowest node',
    last_man_standing: 'expected votes follow the losses',
    allow_downscale: 'expected votes follow nodes that leave',
    device: 'a quorum device has votes',
  } satisfies Record<QuorumFlag, string>,
  none: 'No cluster runs.',
};

export type QuorumMessages = typeof en;

const ko: QuorumMessages = {
  title: '정족수',
  quorate: '정족수 있음',
  inquorate: '정족수 없음',
  reason: {
    majority: ({ votes, expected, needed }) => `${expected}표 중 ${votes}표가 여기 있고, ${needed}표면 충분합니다.`,
    'two-node': () => 'two_node에서는 1표면 충분합니다. 누가 살아남는지는 펜싱이 정합니다.',
    'tie-won': () => '정확히 절반의 표가 여기 있고, 동률을 가르는 노드도 이쪽에 있습니다.',
    'tie-lost': () => '정확히 절반의 표가 여기 있지만, 동률을 가르는 노드는 저쪽에 있습니다.',
    waiting: ({ votes, expected }) =>
      `wait_for_all: 먼저 모든 노드가 한 번 모여야 합니다. ${expected}표 중 ${votes}표가 여기 있습니다.`,
    'no-majority': ({ votes, expected, needed }) => `${expected}표 중 ${votes}표뿐이며, ${needed}표가 필요합니다.`,
  },
  formula: '필요한 표',
  here: (name, votes) => `${name}: 여기 있음 (${votes}표)`,
  away: (name, votes) => `${name}: 여기 없음 (${votes}표)`,
  device: '정족수 장치',
  decided: (options) => `${options} 옵션이 없으면 결과가 반대가 됩니다.`,
  next: (seconds, expected, needed) =>
    `last_man_standing: 노드를 잃고 ${seconds}초가 지나면 기대 표가 ${expected}, 필요한 표가 ${needed}이 됩니다.`,
  suppose: '만약에',
  supposing: '처음부터 이렇게 구성했다면 같은 노드들은:',
  refused: '이 구성으로는 corosync가 시작하지 않습니다:',
  command: '클러스터를 멈춘 뒤 이렇게 설정합니다:',
  option: {
    two_node: '노드 두 대는 1표로 충분',
    wait_for_all: '모두가 한 번 모여야 시작',
    auto_tie_breaker: '절반이면 가장 낮은 노드가 있는 쪽이 이김',
    last_man_standing: '잃은 만큼 기대 표가 줄어듦',
    allow_downscale: '떠난 노드만큼 기대 표가 줄어듦',
    device: '정족수 장치에 표가 있음',
  },
  none: '실행 중인 클러스터가 없습니다.',
};

export const quorumMessages: Catalog<typeof en> = { en, ko };
