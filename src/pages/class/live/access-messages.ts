import type { Catalog } from '../../../text/translated';

const en = {
  print: 'Print invitations',
  needsRoster: 'Add a roster for invitations',
  slip: 'Open this link to join the class and sit its exams. Show it to nobody.',
  close: 'Close joining',
  reopen: 'Reopen joining',
  closed: 'Joining is closed. Students who have joined can still return, and personal invitations still work.',
  newLinks: 'New links',
  aboutNewLinks: 'The students’ link stops working, and you get another. Students who have joined stay signed in.',
  includeOwn: 'Also replace my own link and the unused invitations',
  aboutOwn: 'This tab stays signed in, and shows your new link next. Make sure that students can’t see your screen.',
  ownLink: 'Your new instructor’s link',
  aboutOwnLink:
    'Save this link, and keep it secret. The one that the server printed no longer works. The server prints this one when it next starts.',
  replace: 'Replace',
};

const ko: typeof en = {
  print: '초대장 인쇄',
  needsRoster: '초대장용 명단 추가',
  slip: '이 링크로 수업에 참여하고 시험에 응시합니다. 다른 사람에게 보여 주지 마십시오.',
  close: '참여 마감',
  reopen: '참여 다시 허용',
  closed: '참여를 마감했습니다. 이미 참여했거나 개인 초대장이 있는 학생은 계속 접속할 수 있습니다.',
  newLinks: '새 링크',
  aboutNewLinks: '지금의 학생용 링크를 폐기하고 새로 만듭니다. 이미 참여한 학생의 접속은 유지됩니다.',
  includeOwn: '강사용 링크와 아직 쓰지 않은 초대장도 바꾸기',
  aboutOwn: '이 탭의 접속은 유지되며, 이어서 새 강사용 링크가 표시됩니다. 학생이 화면을 볼 수 없는지 확인하십시오.',
  ownLink: '새 강사용 링크',
  aboutOwnLink:
    '이 링크를 저장하고 다른 사람에게 보여 주지 마십시오. 서버가 출력했던 링크는 더 이상 사용할 수 없습니다. 다음에 서버를 시작하면 이 링크가 출력됩니다.',
  replace: '바꾸기',
};

export const accessMessages: Catalog<typeof en> = { en, ko };
