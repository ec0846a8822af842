import type { Catalog } from '../../../text/translated';

const en = {
  headline: 'Learn high availability by breaking a cluster',
  sentence:
    'Quorate is a simulated Pacemaker cluster in your browser: build it with the real commands, make it fail, and see why it recovers.',
  ways: 'Get started',
  first: { title: 'First cluster', text: 'Build three nodes and watch your first failover.' },
  course: { title: 'Course', text: 'Chapters and graded labs, from quorum to multiple sites.' },
  track: { title: 'Split brain and fencing', text: 'A track of labs, from first sight to expert.' },
  practice: { title: 'Practice', text: 'Running clusters to experiment with and troubleshoot.' },
  instructors: { title: 'For instructors', text: 'Write labs, present them and grade a class.' },
  note: 'Nothing to install and no account. Your work stays in this browser.',
  welcomeBack: 'Welcome back',
  next: 'Next',
  resume: 'Continue',
};

const ko: typeof en = {
  headline: '클러스터를 고장\u00a0내며 배우는 고가용성',
  sentence:
    'Quorate는 브라우저에서 동작하는 Pacemaker 클러스터 시뮬레이터로, 실제 명령으로 구축하고 장애를 일으켜 복구 과정을 확인할 수 있습니다.',
  ways: '시작하기',
  first: { title: '첫 클러스터', text: '3노드 클러스터를 만들고 페일오버를 확인합니다.' },
  course: { title: '과정', text: '쿼럼부터 다중 사이트까지 읽고 실습합니다.' },
  track: { title: '스플릿 브레인과 펜싱', text: '입문부터 고급까지 순서대로 실습합니다.' },
  practice: { title: '연습', text: '실행 중인 클러스터로 실험하고 장애를 해결합니다.' },
  instructors: { title: '강사용', text: '실습을 만들고, 시연하고, 결과를 채점합니다.' },
  note: '설치도 계정도 필요 없습니다. 작업 내용은 이 브라우저에 저장됩니다.',
  welcomeBack: '이어서 학습하기',
  next: '다음',
  resume: '이어서 하기',
};

export const homeMessages: Catalog<typeof en> = { en, ko };
