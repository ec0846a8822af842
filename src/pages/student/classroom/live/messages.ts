import type { Catalog } from '../../../../text/translated';

const en = {
  title: 'Class',
  joinTitle: 'Join the class',
  shared:
    'Your instructor sees your activity, your cluster’s headline, your current goal and the time on it, and your last error, also in the Sandbox. Their server keeps your results, your progress and everything you type in labs. You can pause this at any time.',
  name: 'Your name',
  invitationOf: (name: string) => `This invitation is for ${name}. Join only if that is you.`,
  askForInvitation: 'This invitation may have been replaced. Ask your instructor for a new one.',
  join: 'Join',
  joining: 'Joining, and restoring any earlier work…',
  joinedBefore: 'Joined before?',
  studentId: 'Student ID or email',
  request: (number: number) => `Request ${number}`,
  namesake: 'I am a different student with this name',
  joinAnyway: 'Join anyway',
  code: 'Personal code',
  goOn: 'Continue',
  returning:
    'Enter the same name above, and your instructor lets you back in. With your personal code from “What is shared”, you needn’t wait.',
  aboutCode: 'To continue at another computer, open the class link there and enter this code. Keep it to yourself.',
  practiceCopy: 'This is a practice copy of the exam, which doesn’t count.',
  sharing: 'Your progress is shared with the instructor.',
  paused: 'Sharing is paused.',
  whilePaused:
    'Only your name, a raised hand, your input in exams and results that you hand in yourself are sent. When you resume, the work that you did meanwhile is sent too.',
  kept: 'Keep working: your work stays in this browser.',
  rejoin: 'Your work stays in this browser. Sign out under “What is shared”, then open the class link again.',
  waiting: (count: number) => `Results waiting to be sent: ${count}.`,
  newLink: 'If the class has a new link, open it.',
  carryOver: 'If the class has a new link, use “Save all my work” here first, and open the file there.',
  sent: 'All lab work sent',
  unsent: 'Lab work not sent yet',
  prefetching: 'Downloading the labs…',
  raise: 'Raise hand',
  lower: 'Lower hand',
  details: 'What is shared',
  pause: 'Pause sharing',
  resume: 'Resume sharing',
  leave: 'Sign out on this computer',
  leaveNow: 'Sign out without sending',
  leaving:
    'You will be signed out once your work is sent. Unsent work doesn’t count until you join again in this browser.',
  workSent: 'The class server has your latest work.',
  labWorkSent:
    'The class server has all your work in labs and exams. Other progress follows once you stop typing, but not during an exam.',
  workUnsent: 'Your latest work has not been sent yet.',
  review: 'Look at work from your other computer',
  delivered: 'The class server has received this result.',
  undelivered: 'The class server has not received this result yet. The page keeps trying, or you can hand in the file.',
  offer: {
    invited: (title: string) => `Your instructor invites you to “${title}”.`,
    fresh: (title: string) =>
      `Your instructor invites you to start “${title}” afresh. You can undo that, and your best result still counts.`,
    updated: 'Your instructor has updated this lab. You keep your machines.',
    restarted:
      'Your instructor has changed how this lab starts. The new version begins on fresh machines. Your work so far is kept, and still counts.',
    open: 'Go there',
    startOver: 'Start afresh',
    openUpdate: 'Open the new version',
    later: 'Not now',
  },
  passTest: 'Pass the test',
};

const ko: typeof en = {
  title: '수업',
  joinTitle: '수업 참여',
  shared:
    '강사는 현재 활동, 클러스터의 상태 요약, 진행 중인 목표와 걸린 시간, 마지막 오류를 볼 수 있으며 샌드박스에서도 마찬가지입니다. 결과와 진도, 실습에서 입력한 모든 내용은 강사의 서버에 보관됩니다. 공유는 언제든지 일시 중지할 수 있습니다.',
  name: '이름',
  invitationOf: (name) => `${name} 님의 초대장입니다. 본인인 경우에만 참여하십시오.`,
  askForInvitation: '초대장이 바뀌었을 수 있습니다. 강사에게 새 초대장을 요청하십시오.',
  join: '참여',
  joining: '참여하는 중입니다. 이전 작업이 있으면 복원합니다…',
  joinedBefore: '이전에 참여한 적이 있습니까?',
  studentId: '학번 또는 이메일',
  request: (number) => `요청 번호 ${number}`,
  namesake: '이름이 같은 다른 학생입니다',
  joinAnyway: '그대로 참여',
  code: '개인 코드',
  goOn: '이어서 하기',
  returning:
    '위에 같은 이름을 입력하면 강사의 승인 후 이어서 할 수 있습니다. “공유 내용”에 있는 개인 코드를 입력하면 승인 없이 바로 이어집니다.',
  aboutCode:
    '다른 컴퓨터에서 이어서 하려면 수업 링크를 열고 이 코드를 입력하십시오. 다른 사람에게는 알려 주지 마십시오.',
  practiceCopy: '시험의 연습용 복사본이므로 성적에 반영되지 않습니다.',
  sharing: '진행 상황을 강사와 공유하고 있습니다.',
  paused: '공유를 일시 중지했습니다.',
  whilePaused:
    '이름, 손 들기, 시험 중의 입력, 직접 제출한 결과만 전송합니다. 공유를 다시 시작하면 그동안의 작업도 전송됩니다.',
  kept: '작업은 이 브라우저에 보관되므로 계속 진행하십시오.',
  rejoin: '작업은 이 브라우저에 보관됩니다. “공유 내용”에서 로그아웃한 뒤 수업 링크를 다시 여십시오.',
  waiting: (count) => `결과 ${count}개가 전송 대기 중입니다.`,
  newLink: '수업 링크가 바뀌었다면 새 링크를 여십시오.',
  carryOver: '수업 링크가 바뀌었다면 먼저 여기에서 모든 작업을 파일로 저장한 뒤, 새 링크에서 그 파일을 여십시오.',
  sent: '실습 작업 전송 완료',
  unsent: '실습 작업 전송 대기 중',
  prefetching: '실습을 내려받는 중…',
  raise: '손 들기',
  lower: '손 내리기',
  details: '공유 내용',
  pause: '공유 일시 중지',
  resume: '공유 다시 시작',
  leave: '이 컴퓨터에서 로그아웃',
  leaveNow: '전송하지 않고 로그아웃',
  leaving:
    '작업 전송이 끝나면 로그아웃됩니다. 전송하지 않은 작업은 이 브라우저에서 다시 참여할 때까지 성적에 반영되지 않습니다.',
  workSent: '최신 작업이 수업 서버에 저장되었습니다.',
  labWorkSent:
    '실습과 시험의 작업은 모두 수업 서버에 저장되었습니다. 그 밖의 진도는 시험 중이 아닐 때 잠시 입력을 멈추면 전송됩니다.',
  workUnsent: '최신 작업이 아직 전송되지 않았습니다.',
  review: '다른 컴퓨터의 작업 확인',
  delivered: '수업 서버가 이 결과를 받았습니다.',
  undelivered: '수업 서버가 아직 이 결과를 받지 못했습니다. 자동으로 다시 전송하며, 파일로 제출해도 됩니다.',
  offer: {
    invited: (title) => `강사가 안내한 활동: ${title}`,
    fresh: (title) =>
      `강사가 “${title}” 실습을 처음부터 다시 하도록 안내했습니다. 실행 취소할 수 있으며, 가장 좋은 결과는 그대로 집계됩니다.`,
    updated: '강사가 이 실습을 수정했습니다. 머신은 그대로 유지됩니다.',
    restarted:
      '강사가 이 실습의 시작 상태를 바꿨습니다. 새 버전은 새 머신에서 시작하며, 지금까지의 작업도 보관되고 집계됩니다.',
    open: '이동',
    startOver: '처음부터 시작',
    openUpdate: '새 버전 열기',
    later: '나중에',
  },
  passTest: '테스트를 통과해야 합니다',
};

export const liveMessages: Catalog<typeof en> = { en, ko };
