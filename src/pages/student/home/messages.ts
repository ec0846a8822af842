import { plain } from '../../../text/korean';
import type { Catalog } from '../../../text/translated';

const orders = (count: number) => (count === 1 ? '1 order' : `${count} orders`);

const en = {
  headline: 'Learn high availability by breaking a cluster',
  sentence: 'Real Pacemaker commands, simulated in your browser. Nothing to install.',
  build: 'Build your first cluster',
  welcomeBack: 'Welcome back',
  experiment: 'The same cut in two clusters',
  loading: 'Loading the two clusters',
  setups: { unfenced: 'Without fencing', fenced: 'With fencing' },
  cut: 'Cut the link',
  cutAgain: 'Cut the link again',
  time: {
    pause: 'Pause',
    slider: 'Time',
    before: 'Before the cut',
    after: (seconds: string) => `${seconds} seconds after the cut`,
    cut: 'cut',
    noticed: 'noticed',
  },
  verdicts: {
    mirrored: (count: number) => `Both disks hold the same ${orders(count)}`,
    waiting: 'Customers are waiting',
    behind: (count: number) => `One copy is missing ${orders(count)}`,
    diverged: (fewest: number, most: number) =>
      fewest === most
        ? `Keep either copy, and lose ${orders(most)}`
        : `Keep either copy, and lose ${fewest} or ${most} orders`,
    safe: 'No order is lost',
  },
  causes: {
    cannotFence: 'Nothing stops a node that falls silent.',
    canFence: 'A node that falls silent is switched off.',
    silent: 'The nodes no longer hear each other.',
    presumedDead: 'Each node thinks that the other is dead.',
    fencing: (by: string, target: string) => `${by} is trying to switch ${target} off.`,
    racing: 'Each node is trying to switch the other off.',
    fenced: (by: string, target: string) => `${by} switched ${target} off.`,
    waited: (seconds: number) => `Customers waited ${seconds} seconds.`,
  },
};

const ko: typeof en = {
  headline: '클러스터를 고장\u00a0내며 배우는 고가용성',
  sentence: '실제 Pacemaker 명령을 브라우저에서 시뮬레이션합니다. 설치할 것은 없습니다.',
  build: '첫 클러스터 만들기',
  welcomeBack: '이어서 학습하기',
  experiment: '두 클러스터에서 같은 링크 끊기',
  loading: '두 클러스터를 불러오는 중',
  setups: { unfenced: '펜싱이 없을 때', fenced: '펜싱이 있을 때' },
  cut: '링크 끊기',
  cutAgain: '링크 다시 끊기',
  time: {
    pause: '일시 정지',
    slider: '시간',
    before: '링크를 끊기 전',
    after: (seconds) => `링크를 끊고 ${seconds}초 뒤`,
    cut: '끊김',
    noticed: '감지',
  },
  verdicts: {
    mirrored: (count) => `두 디스크에 같은 주문 ${count}건이 있습니다`,
    waiting: '고객이 기다리고 있습니다',
    behind: (count) => `한쪽 사본에 주문 ${count}건이 없습니다`,
    diverged: (fewest, most) =>
      fewest === most
        ? `어느 쪽을 남겨도 주문 ${most}건을 잃습니다`
        : `어느 쪽을 남겨도 주문 ${fewest}건이나 ${most}건을 잃습니다`,
    safe: '주문을 하나도 잃지 않았습니다',
  },
  causes: {
    cannotFence: '응답이 없는 노드를 멈출 방법이 없습니다.',
    canFence: '응답이 없는 노드는 전원을 꺼서 멈춥니다.',
    silent: '두 노드가 서로의 응답을 받지 못합니다.',
    presumedDead: '두 노드 모두 상대가 죽었다고 판단합니다.',
    fencing: (by, target) => plain`${by} 노드가 ${target}의 전원을 끄려고 합니다.`,
    racing: '두 노드가 서로 상대의 전원을 끄려고 합니다.',
    fenced: (by, target) => plain`${by} 노드가 ${target}의 전원을 껐습니다.`,
    waited: (seconds) => `고객은 ${seconds}초를 기다렸습니다.`,
  },
};

export const homeMessages: Catalog<typeof en> = { en, ko };
