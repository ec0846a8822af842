import type { Catalog } from '../../../text/translated';

const en = {
  about: 'Arrange chapters, labs and drills by day, and hand them out as one link or zip.',
  create: 'New course',
  open: 'Open a course…',
  opened: {
    about:
      'You already have a course. If you append this one, its days follow yours, and the totals count both. If you replace yours, its results keep their grades, but the totals leave them out.',
    append: 'Append its days',
    replace: 'Replace my course',
    corrects: (lab: string, other: string) => `“${lab}” is a correction of “${other}”, and takes over its results.`,
  },
  similar: {
    title: 'Add or replace?',
    about: (lab: string, other: string) =>
      `“${lab}” has the same ID or title as your lab “${other}”. If it is a correction, replace that lab: students keep their grades. If it is another lab, add it.`,
    add: 'Add as a new lab',
    replace: 'Replace the lab',
  },
  assigned: {
    served: (lab: string) => `“${lab}” is in your course.`,
    local: (lab: string) => `“${lab}” is in your course. Send your students the course’s new link, which is below.`,
    passed: 'The lab has gone to the tab that has your class. Close this tab, and continue there.',
    needsLink:
      'The lab isn’t assigned yet. Open the instructor’s link that the class server printed, in this tab or another.',
  },
  untitled: 'My course',
  keepFormat: "Don't lower the format: Quorate 1.2.0 would give the exam's secret to the students.",
  title: 'Course title',
  undo: 'Undo',
  subject: 'Subject (optional)',
  addDay: 'Add a day',
  print: 'Handout',
  printKey: 'Handout with answers',
  removeDay: 'Remove this day',
  add: { chapter: 'Add a chapter', lab: 'Add a lab', drills: 'Add a drill' },
  addOwn: 'Add your own lab (zip)…',
  byLink: {
    open: 'Add an exam or task (link)…',
    title: 'Link',
    about: 'Paste the link to an exam, a task or a lab.',
    add: 'Add',
  },
  own: 'your own',
  exercises: (count: number) => `Graded exercises: ${count}`,
  option: (title: string) => `Setting for ${title}`,
  modes: { guided: 'Step by step', challenge: 'Challenge' },
  noSkill: 'No skill',
  up: (title: string) => `Move up: ${title}`,
  down: (title: string) => `Move down: ${title}`,
  remove: (title: string) => `Remove: ${title}`,
  unchanged: 'The course was not changed.',
  link: 'Link for students',
  copy: 'Copy the link',
  copied: 'Copied',
  preview: 'Open as a student',
  studentZip: 'Zip for students',
  fullZip: 'Zip with solutions',
  handOut:
    'The link and the students’ zip leave out your solutions, but a practice drill’s cure can be found in them. Without a live class, hand them out again after a change.',
  tooLong: (most: number) =>
    `The course doesn’t fit into a link, which has at most ${most} characters. Hand out the zip.`,
  long: (length: number) => `The link has ${length} characters, and a messenger may cut it. Send the zip instead.`,
};

const ko: typeof en = {
  about: '장, 실습, 드릴을 날짜별로 배치하고 링크나 zip 하나로 배포합니다.',
  create: '새 과정',
  open: '과정 열기…',
  opened: {
    about:
      '이미 과정이 있습니다. 이어 붙이면 이 과정의 일정이 기존 일정 뒤에 추가되고, 총점에 두 과정이 모두 들어갑니다. 교체하면 기존 과정의 점수는 유지되지만 총점에서는 빠집니다.',
    append: '뒤에 이어 붙이기',
    replace: '기존 과정 교체',
    corrects: (lab, other) => `“${lab}” 실습은 “${other}” 실습의 수정본이며, 그 결과를 이어받습니다.`,
  },
  similar: {
    title: '추가 또는 교체',
    about: (lab, other) =>
      `“${lab}” 실습의 ID 또는 제목이 기존 “${other}” 실습과 같습니다. 수정본이면 교체하십시오. 학생의 성적은 유지됩니다. 다른 실습이면 새로 추가하십시오.`,
    add: '새 실습으로 추가',
    replace: '기존 실습 교체',
  },
  assigned: {
    served: (lab) => `“${lab}” 실습을 과정에 넣었습니다.`,
    local: (lab) => `“${lab}” 실습을 과정에 넣었습니다. 아래에 있는 과정의 새 링크를 학생에게 보내십시오.`,
    passed: '수업이 열려 있는 탭으로 실습을 보냈습니다. 이 탭을 닫고 그 탭에서 계속하십시오.',
    needsLink: '실습이 아직 배정되지 않았습니다. 수업 서버가 출력한 강사용 링크를 이 탭이나 다른 탭에서 여십시오.',
  },
  untitled: '내 과정',
  keepFormat: 'format 값을 낮추지 마십시오. Quorate 1.2.0은 시험의 비밀 값을 학생에게 그대로 전달합니다.',
  title: '과정 이름',
  undo: '실행 취소',
  subject: '주제(선택)',
  addDay: '하루 추가',
  print: '유인물',
  printKey: '정답 포함 유인물',
  removeDay: '이 날 삭제',
  add: { chapter: '장 추가', lab: '실습 추가', drills: '드릴 추가' },
  addOwn: '직접 만든 실습 추가(zip)…',
  byLink: {
    open: '시험이나 과제 추가(링크)…',
    title: '링크',
    about: '시험, 과제 또는 실습의 링크를 붙여 넣으십시오.',
    add: '추가',
  },
  own: '직접 만듦',
  exercises: (count) => `채점하는 연습문제 ${count}개`,
  option: (title) => `설정: ${title}`,
  modes: { guided: '단계별', challenge: '도전' },
  noSkill: '역량 지정 안 함',
  up: (title) => `위로 이동: ${title}`,
  down: (title) => `아래로 이동: ${title}`,
  remove: (title) => `삭제: ${title}`,
  unchanged: '과정은 바뀌지 않았습니다.',
  link: '학생용 링크',
  copy: '링크 복사',
  copied: '복사됨',
  preview: '학생 화면으로 열기',
  studentZip: '학생용 zip',
  fullZip: '풀이 포함 zip',
  handOut:
    '링크와 학생용 zip에는 풀이가 들어가지 않지만, 연습용 드릴의 복구 방법은 알아낼 수 있습니다. 실시간 수업이 아니라면 과정을 고친 뒤에 다시 배포하십시오.',
  tooLong: (most) => `과정이 링크의 한도인 ${most}자에 들어가지 않습니다. zip을 나누어 주십시오.`,
  long: (length) => `링크가 ${length}자여서 메신저에서 잘릴 수 있습니다. 대신 zip을 보내십시오.`,
};

export const composerMessages: Catalog<typeof en> = { en, ko };
