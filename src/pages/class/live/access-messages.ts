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
  aboutOwn: 'This tab stays signed in. The server prints your new link each time it starts.',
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
  aboutOwn: '이 탭의 접속은 유지됩니다. 새 강사용 링크는 서버를 시작할 때마다 출력됩니다.',
  replace: '바꾸기',
};

export const accessMessages: Catalog<typeof en> = { en, ko };
