import type { Catalog } from '../../../../text/translated';

const en = {
  signIn: 'This exam belongs to a class. Open your instructor’s link and sign in.',
  unknown: 'Your class has no such exam now.',
  course: 'Back to the course',
  limit: 'Time limit',
  minutes: (count: number) => `${count} min`,
  opens: 'Opens',
  closes: 'Closes',
  used: 'Attempts used',
  rules:
    'The class server keeps the time, also while this page is closed. Everything that you type in the exam is sent to it, so you can continue at another computer with your personal code.',
  cutShort: 'An attempt ends at the closing time, even if you began late. Only extra time runs past it.',
  begin: 'Begin the exam',
  again: 'Begin another attempt',
  continue: 'Continue here',
  earlier: 'Continue the attempt in this browser',
  startCode: 'Start code',
  opening: 'Preparing your machines…',
  sitting: (number: number) => `Attempt ${number}`,
  inProgress: 'In progress',
  runsUntil: (time: string) => `In progress until ${time}.`,
  terms: (time: string) =>
    `This attempt runs until ${time}. Your instructor’s time limit and number of attempts replace any that are stated below.`,
  superseded: 'You have continued at another computer or in another tab, so the exam has stopped here.',
  ended: {
    student: 'You have finished the exam.',
    deadline: 'Time is up.',
    instructor: 'Your instructor has collected the exam.',
  },
  unsent:
    'Some of your work has not reached the server yet. Keep this page open and tell your instructor, who decides about work that arrives late.',
  late: 'Some of your work reached the server after the end. It is kept, but counts only if your instructor accepts it.',
  ungraded: 'Your grade appears here once the server has graded your work.',
  best: 'Your best graded attempt counts. One that has just ended may not be graded yet.',
  minimum: 'An attempt that earns more replaces this grade.',
  review: 'See the full result',
  unreleased: 'You can see the full result once your instructor releases it.',
  retaking: 'Full results are closed while you have an attempt in progress.',
  inReview: 'This is the result of your attempt. Nothing that you do here changes your grade.',
  running: 'Your exam is running.',
  return: 'Return to the exam',
  offline: 'Keep working: the clock runs on, and your work is sent when the server is back.',
  offlineTooEarly:
    'The clock runs on, and commands that aren’t downloaded yet will wait for the server. Your work is kept. Tell your instructor.',
  prefetching: 'Downloading for offline work…',
  replaced:
    'Your machines now have the work that the server counts. Anything that this computer had not sent when you went on elsewhere is left out. Your instructor can see it.',
  missing: {
    lacks: (exam: string) => `The class server lacks your work in “${exam}”, so it can’t be graded.`,
    sendAgain: 'Reload the page and continue the exam here, to send it again.',
    handOver: 'Tell your instructor. When you stop working, save it and give them the file.',
    save: 'Save the work',
  },
  notStored: 'This browser can’t store your work. Don’t close or reload the page until it is sent.',
  changed: (minutes: number) =>
    minutes > 0 ? `Your instructor has added ${minutes} min.` : `Your instructor has taken off ${-minutes} min.`,
  badges: { 'not-open': 'Not open yet', closed: 'Closed', 'no-sittings': 'Ended', 'needs-approval': 'Approval needed' },
};

const ko: typeof en = {
  signIn: '수업에서 치르는 시험입니다. 강사가 준 링크를 열어 수업에 참여하십시오.',
  unknown: '현재 수업에 없는 시험입니다.',
  course: '과정으로 돌아가기',
  limit: '제한 시간',
  minutes: (count) => `${count}분`,
  opens: '시작',
  closes: '마감',
  used: '응시 횟수',
  rules:
    '시간은 수업 서버가 재며, 페이지를 닫아도 계속 흐릅니다. 시험 중의 입력은 모두 서버로 전송되므로 개인 코드로 다른 컴퓨터에서 이어서 할 수 있습니다.',
  cutShort: '늦게 시작해도 마감 시각에 끝납니다. 추가 시간을 받은 경우에만 그만큼 연장됩니다.',
  begin: '시험 시작',
  again: '다시 응시하기',
  continue: '여기서 이어서 하기',
  earlier: '이 브라우저에서 하던 시험 이어서 하기',
  startCode: '시작 코드',
  opening: '머신을 준비하는 중…',
  sitting: (number) => `${number}차 응시`,
  inProgress: '응시 중',
  runsUntil: (time) => `${time}까지 진행됩니다.`,
  terms: (time) => `이번 응시는 ${time}까지입니다. 제한 시간과 응시 횟수는 아래 내용보다 강사의 설정이 우선합니다.`,
  superseded: '다른 컴퓨터나 탭에서 이어서 하고 있으므로 여기서는 시험을 멈췄습니다.',
  ended: {
    student: '시험을 마쳤습니다.',
    deadline: '시간이 끝났습니다.',
    instructor: '강사가 답안을 걷었습니다.',
  },
  unsent:
    '아직 서버에 전송되지 않은 작업이 있습니다. 이 페이지를 열어 둔 채 강사에게 알리십시오. 늦게 도착한 작업의 인정 여부는 강사가 정합니다.',
  late: '일부 작업이 시험이 끝난 뒤에 서버에 도착했습니다. 보관은 되지만 강사가 인정해야 성적에 반영됩니다.',
  ungraded: '서버가 채점을 마치면 여기에 성적이 표시됩니다.',
  best: '채점이 끝난 응시 중 가장 좋은 성적을 반영합니다. 방금 끝난 응시는 아직 채점 중일 수 있습니다.',
  minimum: '더 높은 점수를 받은 응시가 있으면 그 점수가 성적이 됩니다.',
  review: '상세 결과 보기',
  unreleased: '상세 결과는 강사가 공개한 뒤에 볼 수 있습니다.',
  retaking: '응시 중에는 상세 결과를 볼 수 없습니다.',
  inReview: '응시한 시험의 결과입니다. 여기서 하는 작업은 성적에 영향을 주지 않습니다.',
  running: '시험이 진행 중입니다.',
  return: '시험으로 돌아가기',
  offline: '계속 작업하십시오. 시간은 계속 흐르며, 서버에 다시 연결되면 작업이 전송됩니다.',
  offlineTooEarly:
    '시간은 계속 흐르며, 아직 내려받지 못한 명령은 서버에 연결될 때까지 기다립니다. 작업은 보관됩니다. 강사에게 알리십시오.',
  prefetching: '오프라인 작업에 필요한 파일을 내려받는 중…',
  replaced:
    '서버가 채점할 작업으로 머신을 바꾸었습니다. 다른 곳에서 이어서 할 때까지 이 컴퓨터가 전송하지 못한 작업은 빠져 있으며, 강사가 확인할 수 있습니다.',
  missing: {
    lacks: (exam) => `수업 서버에 “${exam}” 시험의 작업이 없어 채점할 수 없습니다.`,
    sendAgain: '페이지를 새로 고치고 여기서 시험을 이어서 하면 다시 전송됩니다.',
    handOver: '강사에게 알리십시오. 작업을 마치면 파일로 저장해 강사에게 전달하십시오.',
    save: '작업 저장',
  },
  notStored: '이 브라우저에 작업을 저장할 수 없습니다. 전송이 끝날 때까지 페이지를 닫거나 새로 고치지 마십시오.',
  changed: (minutes) =>
    minutes > 0 ? `강사가 시간을 ${minutes}분 늘렸습니다.` : `강사가 시간을 ${-minutes}분 줄였습니다.`,
  badges: { 'not-open': '시작 전', closed: '마감', 'no-sittings': '응시 완료', 'needs-approval': '승인 필요' },
};

export const sittingMessages: Catalog<typeof en> = { en, ko };
