import type { Catalog } from '../../../text/translated';

const en = {
  headline: 'Learn high availability by breaking a cluster',
  sentence:
    'Quorate is a simulated Pacemaker cluster in your browser: build it with the real commands, make it fail, and see why it recovers.',
  ways: 'Get started',
  first: { title: 'First cluster', text: 'Build three nodes and watch your first failover.' },
  places: {
    catalogue: 'Read and do labs. See and hand in your progress.',
    practice: 'Build or repair on your own, or take a timed exam.',
    sandbox: 'Experiment freely, or open a real cluster’s logs.',
  },
  track: 'Go straight to split brain and fencing',
  note: 'Nothing to install and no account. Your work stays in this browser.',
  welcomeBack: 'Welcome back',
};

const ko: typeof en = {
  headline: '클러스터를 고장\u00a0내며 배우는 고가용성',
  sentence:
    'Quorate는 브라우저에서 동작하는 Pacemaker 클러스터 시뮬레이터로, 실제 명령으로 구축하고 장애를 일으켜 어떻게 복구되는지 확인할 수 있습니다.',
  ways: '시작하기',
  first: { title: '첫 클러스터', text: '3노드 클러스터를 만들고 페일오버를 확인합니다.' },
  places: {
    catalogue: '읽고 실습하며, 진도를 확인하고 제출합니다.',
    practice: '혼자 구축하고, 고장을 고치고, 시험을 봅니다.',
    sandbox: '자유롭게 실험하거나 실제 클러스터의 로그를 엽니다.',
  },
  track: '스플릿 브레인과 펜싱 바로 배우기',
  note: '설치도 계정도 필요 없습니다. 작업 내용은 이 브라우저에 저장됩니다.',
  welcomeBack: '이어서 학습하기',
};

export const homeMessages: Catalog<typeof en> = { en, ko };
