import type { Catalog } from '../../../text/translated';

const en = {
  link: 'Follow the whole course on your own cluster',
  title: 'The whole course on your own cluster',
  student: 'Follow the lecture’s slides and exercises on one set of machines, from the first cluster to WordPress.',
  behind: 'Fallen behind in class? Every step has a checkpoint at which you can catch up.',
  instructor:
    'Students follow your slides on one set of machines. Each exercise is graded there, and anybody can catch up.',
};

const ko: typeof en = {
  link: '내 클러스터로 과정 전체 따라 하기',
  title: '내 클러스터로 과정 전체 따라 하기',
  student: '첫 클러스터에서 WordPress까지, 강의의 슬라이드와 연습문제를 같은 머신에서 이어서 따라 합니다.',
  behind: '수업 진도를 놓쳤다면 각 단계의 체크포인트에서 따라잡을 수 있습니다.',
  instructor:
    '학생이 같은 머신에서 슬라이드를 이어서 따라 합니다. 연습문제는 그 머신에서 채점하며, 뒤처져도 따라잡을 수 있습니다.',
};

export const entryMessages: Catalog<typeof en> = { en, ko };
