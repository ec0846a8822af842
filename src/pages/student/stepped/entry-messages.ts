import type { Catalog } from '../../../text/translated';

const en = {
  link: 'Follow the whole course on your own cluster',
  title: 'The whole course on your own cluster',
  student: 'Follow the lecture’s slides and exercises on one set of machines, from the first cluster to WordPress.',
  behind: 'Fallen behind in class? Every step has a checkpoint at which you can catch up.',
  instructor:
    'Students follow your slides on one set of machines. Each exercise is graded there, and anybody can catch up.',
  teach: 'How to teach the course',
  day: [
    'Start a class server with “quorate serve --class class.db --host 0.0.0.0”, and open the instructor’s link that it prints.',
    'Under Course, press New course, and add the lab “The whole course on your own cluster”.',
    'Under Live, press Invite students. You then see who needs help, and the gradebook gets a column for each exercise.',
  ],
  guide: 'Read the instructor’s guide',
};

const ko: typeof en = {
  link: '내 클러스터로 과정 전체 따라 하기',
  title: '내 클러스터로 과정 전체 따라 하기',
  student: '첫 클러스터에서 WordPress까지, 강의의 슬라이드와 연습문제를 같은 머신에서 이어서 따라 합니다.',
  behind: '수업 진도를 놓쳤다면 각 단계의 체크포인트에서 따라잡을 수 있습니다.',
  instructor:
    '학생이 같은 머신에서 슬라이드를 이어서 따라 합니다. 연습문제는 그 머신에서 채점하며, 뒤처져도 따라잡을 수 있습니다.',
  teach: '과정을 가르치는 방법',
  day: [
    '“quorate serve --class class.db --host 0.0.0.0” 명령으로 수업 서버를 시작하고, 출력된 강사용 링크를 엽니다.',
    '과정에서 새 과정을 누르고 “내 클러스터로 과정 전체 따라 하기” 실습을 추가합니다.',
    '실시간에서 학생 초대를 누릅니다. 도움이 필요한 학생이 보이고, 성적표에는 연습문제마다 열이 생깁니다.',
  ],
  guide: '강사 안내서 읽기(영문)',
};

export const entryMessages: Catalog<typeof en> = { en, ko };
