import type { Catalog } from '../../../text/translated';

const en = {
  exam: 'Exam',
  none: 'This class has no exam yet.',
  untimed: 'Students do this activity at their own pace. To make it an exam, give it a time limit under Settings.',
  noStudents: 'Nobody has joined yet. Invite your students under Live.',
  availability: { upcoming: 'Not open yet', open: 'Open', closed: 'Closed', removed: 'Not in the course' },
  counts: (unbegun: number, running: number, ended: number) =>
    `${unbegun} not begun, ${running} in progress, ${ended} ended`,
  serverTime: (time: string) => `Server time: ${time}`,
  columns: ['Student', 'State', 'Time left', 'Grade', 'Notes', 'Actions'],
  timeLeft: (time: string) => `${time} left`,
  notJoined: 'Not joined',
  noSitting: 'This student has no sitting.',
  sittings: 'Sittings',
  sitting: (number: number) => `Sitting ${number}`,
  details: 'Details',
  minutes: 'Minutes',
  lateBy: (duration: string) => `Last arrival ${duration} after the end`,
  gradeChanged: (reason: string) => `Grade changed: ${reason}`,
  fixedGrade: {
    note: 'A later sitting doesn’t count while the changed grade stands',
    about: (points: number, of: number) =>
      `You have set this grade to ${points} / ${of}, and it stays whatever the student earns. For their work to count, choose Change grade, and undo your change or tick “A better result still counts”.`,
  },
  changes: 'Changes',
  exportSittings: 'Export sittings',
  exportChanges: 'Export changes',
  publicSeed: 'This exam’s seed is public, so students can find its answers. For an exam that counts, use New exam.',
  admitted: (count: number, of: number) => `Students who may sit: ${count} of ${of}`,
  newExam: {
    heading: 'New exam',
    title: 'Title',
    titleTaken: 'This title is in use. Choose another, so that students can tell the exams apart.',
    skills: 'Skills',
    allSkills: 'All',
    narrow: 'This choice is narrow, so the papers will be much alike.',
    tooShort: 'No task on these skills fits in this time. Choose a longer exam.',
    widen: 'Add skills.',
    widenOrShorten: 'Add skills, or shorten the exam.',
    closed: 'Without an opening time, the exam stays closed until you open it.',
    create: 'Create exam',
    saving: 'Sending the exam to the server…',
    sample: 'Sample paper',
    aboutSample: 'The server draws another for each student.',
  },
  papers: {
    drawing: (ready: number, of: number) => `Drawing papers: ${ready} of ${of}`,
    ready: 'All papers are ready.',
    failed: (why: string) => `The server can’t set this exam’s machines up: ${why}`,
  },
  open: {
    title: 'Open now',
    about: 'Students can then begin. Each student’s time runs from their own start.',
    withCode: (code: string) => `Students can then begin with the start code “${code}”.`,
    stillDrawing:
      'Some papers are not ready yet. Those students will wait, and the closing time still applies to them.',
  },
  approve: {
    one: 'Approve to sit',
    all: 'Approve all',
    needed: 'No invitation used',
    about: 'Anybody can type a name. Approve only students whom you have seen signed in under their own.',
  },
  settings: {
    title: 'Settings',
    startCode: 'Start code (optional)',
    needsApproval: 'Require an invitation or approval',
    save: 'Save',
    opensAt: 'Opens (optional)',
    closesAt: 'Closes (optional)',
    minutes: 'Time limit in minutes',
    sittings: 'Sittings per student',
    about:
      'A sitting ends at its time limit or at the closing time, whichever comes first. Changes also apply to sittings in progress.',
    closesFirst: 'The closing time must be after the opening time.',
    needsLimit: 'Enter a time limit.',
  },
  extraTime: {
    one: 'Extra time',
    all: 'Extra time for all',
    add: 'Add time',
    about:
      'Extra time applies to current and later sittings, even past the closing time. A sitting whose time has run out goes on if its new deadline is still ahead, unless you have collected the exam or released the full results.',
    soFar: (minutes: number) => `You have given ${minutes} min so far. A negative number takes time back.`,
  },
  collect: {
    one: 'Collect',
    all: 'Collect now',
    aboutOne: 'This ends the student’s sitting, and grades the work that has arrived.',
    aboutAll:
      'This closes the exam and ends every sitting, including those with extra time. The work that has arrived is graded.',
    retakes: (names: string) =>
      `This also cancels the new sittings that are allowed but not begun: ${names}. You can allow them again in Details.`,
    offline: (names: string) =>
      `Not heard from recently, or still sending: ${names}. Work that arrives later is kept as late input, which you can count in Details.`,
  },
  reopen: {
    title: 'Reopen',
    about:
      'The student continues the same exam. The time starts now, and input that arrived late counts. If you have released the full results, they may know the answers.',
  },
  reviews: {
    release: 'Release full results',
    hide: 'Hide full results',
    about: 'Students whose sitting has ended can then see what was wrong, including the cause that they had to repair.',
    aboutHiding: 'Students can then no longer open their full results.',
    stillOpen: 'The exam is still open, or a sitting is in progress.',
  },
  allow: {
    title: 'Allow a new sitting',
    about: 'The student can begin one new sitting with the full time, even after the closing time.',
    best: 'Their best sitting counts.',
    minimum: 'The grade that you have set counts, unless a sitting earns more.',
  },
  accept: {
    title: 'Count these results',
    about:
      'The server did not time this work or draw its tasks, so it may be practice. Once it counts, only changing the grade takes it back.',
  },
  count: {
    title: 'Count this work',
    chosen: 'Counts',
    about: 'The sitting is graded again from this work, even if that lowers the grade. You can switch back.',
    aboutLate: 'The server knows when input arrived, but not when it was typed.',
  },
  paper: { paper: 'Paper', key: 'Answer key' },
  typed: {
    title: 'Typed lines',
    about: 'This shows what was typed, not whether each command finished or succeeded.',
    nothing: 'Nothing was typed.',
    unreadable: 'This input can’t be read.',
  },
};

const ko: typeof en = {
  exam: '시험',
  none: '아직 시험이 없습니다.',
  untimed: '학생이 자유롭게 진행하는 활동입니다. 시험으로 치르려면 설정에서 제한 시간을 정하십시오.',
  noStudents: '아직 참여한 학생이 없습니다. 실시간 화면에서 학생을 초대하십시오.',
  availability: { upcoming: '시작 전', open: '응시 가능', closed: '마감', removed: '과정에 없음' },
  counts: (unbegun, running, ended) => `미응시 ${unbegun}명, 응시 중 ${running}명, 종료 ${ended}명`,
  serverTime: (time) => `서버 시각: ${time}`,
  columns: ['학생', '상태', '남은 시간', '성적', '비고', '작업'],
  timeLeft: (time) => `${time} 남음`,
  notJoined: '미참여',
  noSitting: '응시 기록이 없습니다.',
  sittings: '응시 기록',
  sitting: (number) => `${number}회차`,
  details: '자세히',
  minutes: '시간(분)',
  lateBy: (duration) => `종료 ${duration} 뒤 마지막 도착`,
  gradeChanged: (reason) => `성적 변경: ${reason}`,
  fixedGrade: {
    note: '변경한 성적이 유지되는 동안 이후의 응시는 반영되지 않음',
    about: (points, of) =>
      `성적을 ${points} / ${of}점으로 변경했으므로 학생이 몇 점을 받아도 그대로 유지됩니다. 학생의 점수를 반영하려면 ‘성적 변경’에서 변경을 취소하거나 ‘더 좋은 결과가 있으면 그 결과를 집계’를 선택하십시오.`,
  },
  changes: '변경 기록',
  exportSittings: '응시 기록 내보내기',
  exportChanges: '변경 기록 내보내기',
  publicSeed: '시드가 공개된 시험이므로 학생이 답을 알아낼 수 있습니다. 성적에 반영할 시험은 ‘새 시험’에서 만드십시오.',
  admitted: (count, of) => `${of}명 중 ${count}명이 응시할 수 있습니다.`,
  newExam: {
    heading: '새 시험',
    title: '제목',
    titleTaken: '이미 사용 중인 제목입니다. 학생이 시험을 구별할 수 있도록 다른 제목을 입력하십시오.',
    skills: '출제 범위',
    allSkills: '전체',
    narrow: '범위가 좁아 시험지가 서로 비슷해집니다.',
    tooShort: '이 시간에는 선택한 범위의 과제가 들어가지 않습니다. 제한 시간을 늘리십시오.',
    widen: '범위를 넓히십시오.',
    widenOrShorten: '범위를 넓히거나 제한 시간을 줄이십시오.',
    closed: '시작 시각을 비워 두면 직접 시작할 때까지 아무도 응시할 수 없습니다.',
    create: '시험 만들기',
    saving: '시험을 서버에 보내는 중…',
    sample: '예시 시험지',
    aboutSample: '실제 시험지는 서버가 학생마다 따로 출제합니다.',
  },
  papers: {
    drawing: (ready, of) => `시험지 준비 중: ${ready} / ${of}`,
    ready: '시험지가 모두 준비되었습니다.',
    failed: (why) => `서버가 이 시험의 머신을 준비하지 못했습니다: ${why}`,
  },
  open: {
    title: '지금 시작',
    about: '학생이 응시할 수 있게 됩니다. 제한 시간은 학생마다 응시를 시작한 때부터 계산합니다.',
    withCode: (code) => `학생이 시작 코드(${code})를 입력하고 응시할 수 있게 됩니다.`,
    stillDrawing: '아직 준비되지 않은 시험지가 있습니다. 일부 학생은 기다려야 하며, 마감 시각은 그대로 적용됩니다.',
  },
  approve: {
    one: '응시 승인',
    all: '모두 승인',
    needed: '초대장 미사용',
    about: '이름은 누구나 입력할 수 있습니다. 본인 이름으로 접속한 것을 확인한 학생만 승인하십시오.',
  },
  settings: {
    title: '설정',
    startCode: '시작 코드(선택)',
    needsApproval: '초대장 또는 승인 필요',
    save: '저장',
    opensAt: '시작 시각(선택)',
    closesAt: '마감 시각(선택)',
    minutes: '제한 시간(분)',
    sittings: '학생별 응시 횟수',
    about: '제한 시간이 지나거나 마감 시각이 되면 응시가 끝납니다. 변경 내용은 응시 중인 학생에게도 적용됩니다.',
    closesFirst: '마감 시각은 시작 시각보다 늦어야 합니다.',
    needsLimit: '제한 시간을 입력하십시오.',
  },
  extraTime: {
    one: '추가 시간',
    all: '전체 추가 시간',
    add: '시간 추가',
    about:
      '추가 시간은 현재와 이후의 응시에 적용되며, 마감 시각이 지나도 유효합니다. 시간이 다 된 학생도 추가한 뒤 남는 시간이 있으면 이어서 응시합니다. 시험을 회수했거나 상세 결과를 공개한 경우는 예외입니다.',
    soFar: (minutes) => `지금까지 ${minutes}분을 추가했습니다. 음수를 입력하면 그만큼 취소됩니다.`,
  },
  collect: {
    one: '회수',
    all: '지금 회수',
    aboutOne: '이 학생의 응시를 끝내고, 서버에 도착한 작업을 채점합니다.',
    aboutAll:
      '시험을 마감하고, 추가 시간을 받은 학생을 포함하여 모든 응시를 끝냅니다. 서버에 도착한 작업을 채점합니다.',
    retakes: (names) =>
      `허용했지만 아직 시작하지 않은 새 응시도 취소됩니다: ${names}. ‘자세히’에서 다시 허용할 수 있습니다.`,
    offline: (names) =>
      `최근 응답이 없거나 아직 전송 중인 학생: ${names}. 늦게 도착한 입력은 보관되며, 나중에 성적에 반영할 수 있습니다.`,
  },
  reopen: {
    title: '다시 열기',
    about:
      '학생이 같은 시험을 이어서 풉니다. 시간은 지금부터 계산하며, 늦게 도착한 입력도 반영됩니다. 상세 결과를 공개했다면 학생이 답을 알고 있을 수 있습니다.',
  },
  reviews: {
    release: '상세 결과 공개',
    hide: '상세 결과 숨기기',
    about: '응시를 마친 학생이 틀린 부분과 고장의 원인을 볼 수 있게 됩니다.',
    aboutHiding: '학생이 더 이상 상세 결과를 열 수 없게 됩니다.',
    stillOpen: '시험이 아직 마감되지 않았거나 응시 중인 학생이 있습니다.',
  },
  allow: {
    title: '새 응시 허용',
    about: '마감 시각이 지나도 제한 시간을 모두 받고 한 번 새로 응시할 수 있습니다.',
    best: '가장 높은 점수가 성적이 됩니다.',
    minimum: '더 높은 점수를 받지 않으면 변경한 성적이 유지됩니다.',
  },
  accept: {
    title: '이 결과 반영',
    about:
      '서버가 출제하거나 시간을 측정한 작업이 아니므로 연습한 결과일 수 있습니다. 반영한 뒤에는 성적을 직접 변경해야만 되돌릴 수 있습니다.',
  },
  count: {
    title: '이 작업으로 채점',
    chosen: '채점 대상',
    about: '이 작업으로 다시 채점하며, 점수가 낮아질 수도 있습니다. 나중에 되돌릴 수 있습니다.',
    aboutLate: '서버는 입력이 도착한 시각만 알고, 실제로 입력한 시각은 알 수 없습니다.',
  },
  paper: { paper: '시험지', key: '정답지' },
  typed: {
    title: '입력한 내용',
    about: '입력한 내용만 보여 주며, 명령이 끝까지 실행되었거나 성공했다는 뜻은 아닙니다.',
    nothing: '입력한 내용이 없습니다.',
    unreadable: '읽을 수 없는 입력입니다.',
  },
};

export const examMessages: Catalog<typeof en> = { en, ko };
