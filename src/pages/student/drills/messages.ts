import type { Catalog } from '../../../text/translated';

const en = {
  level: { beginner: 'Beginner', intermediate: 'Intermediate', advanced: 'Advanced' },
  name: 'Your name',
  nameNeeded: 'This link gives each student their own drill. Enter the name under which you will hand it in.',
  signedIn:
    'You are signed in to a class under this name. If it isn’t yours, sign out under “What is shared”, then open the class link again.',
  openOwn: 'Open my drill',
  forClass: 'For a class',
  makeLink: 'Make a link',
  studentLink: 'Link for students',
  classPage: 'Check results or make an LMS package on the class page',
  copyLink: 'Share',
  linkAbout: 'Copy link to this drill',
  copied: 'Link copied',
  causesHidden: 'In a drill, causes and configuration warnings are hidden.',
  showCauses: 'Show them (counts as a hint)',
  giveUp: 'Give up…',
  giveUpText: 'The result shows the causes and their repair. The drill then counts as unsolved.',
  giveUpNow: 'Give up and see the result',
  keepTrying: 'Keep trying',
};

const ko: typeof en = {
  level: { beginner: '초급', intermediate: '중급', advanced: '고급' },
  name: '이름',
  nameNeeded: '이 링크는 학생마다 다른 드릴을 엽니다. 결과를 제출할 때 쓸 이름을 입력하십시오.',
  signedIn:
    '이 이름으로 수업에 참여하고 있습니다. 본인이 아니면 “공유 내용”에서 로그아웃한 뒤 수업 링크를 다시 여십시오.',
  openOwn: '내 드릴 열기',
  forClass: '수업에서 쓰기',
  makeLink: '링크 만들기',
  studentLink: '학생용 링크',
  classPage: '수업 페이지에서 결과를 확인하거나 LMS 패키지 만들기',
  copyLink: '공유',
  linkAbout: '이 드릴의 링크 복사',
  copied: '링크 복사됨',
  causesHidden: '드릴에서는 원인과 구성 경고를 숨깁니다.',
  showCauses: '보기 (힌트로 기록됩니다)',
  giveUp: '포기…',
  giveUpText: '결과에는 원인과 수리 방법이 나옵니다. 이 드릴은 풀지 못한 것으로 기록됩니다.',
  giveUpNow: '포기하고 결과 보기',
  keepTrying: '계속 풀기',
};

export const drillMessages: Catalog<typeof en> = { en, ko };
