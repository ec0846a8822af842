import type { Score } from '../../../lab/grading/score';
import type { Catalog } from '../../../text/translated';

const en = {
  change: 'Change grade',
  accept: {
    replayed: ({ points, of }: Score) => `Accept the replay’s ${points} / ${of}`,
    claimed: ({ points, of }: Score) => `Accept the claimed ${points} / ${of}`,
    withTest: ({ points, of }: Score) => `Accept ${points} / ${of}, with the test as passed`,
  },
  now: ({ points, of }: Score) => `Now ${points} / ${of}`,
  none: 'No grade yet',
  reading: 'Reading the lab’s points…',
  unknownLab: 'This lab can’t be read, so its points are unknown. Add it to the course first.',
  aboutClaim: {
    replayed: 'The work earns this in today’s release. In its own, it may have earned more.',
    claimed: 'Anybody can forge a claim, so read the commands first.',
    withTest: 'Nothing shows that this work ever passed the test, so read the commands first.',
  },
  accepted: {
    replayed: 'Graded after an upgrade',
    claimed: 'Accepted as handed in',
    withTest: 'Accepted as handed in, with the test',
  },
  passed: (passMark: number) => `Passed (the pass mark is ${passMark}%)`,
  minimum: 'A better result still counts',
  undo: 'Undo my change, and count the student’s results',
  reason: 'Reason',
  told: 'The student sees the grade and your reason.',
  toldLater: 'Whoever joins the class under this name will see the grade and your reason.',
  untold: 'This student has not joined a live class, so tell them yourself.',
  save: 'Save',
  list: 'Changed grades',
  export: 'Export changes',
};

const ko: typeof en = {
  change: '성적 변경',
  accept: {
    replayed: ({ points, of }) => `재실행한 ${points} / ${of}점 인정`,
    claimed: ({ points, of }) => `기록된 ${points} / ${of}점 인정`,
    withTest: ({ points, of }) => `테스트 통과로 보고 ${points} / ${of}점 인정`,
  },
  now: ({ points, of }) => `현재 ${points} / ${of}`,
  none: '아직 성적 없음',
  reading: '실습의 배점을 읽는 중…',
  unknownLab: '실습을 읽을 수 없어 만점을 알 수 없습니다. 먼저 과정에 추가하십시오.',
  aboutClaim: {
    replayed: '지금의 버전에서 받는 점수입니다. 작업한 버전에서는 점수가 더 높았을 수 있습니다.',
    claimed: '기록된 점수는 위조할 수 있으므로 먼저 명령을 확인하십시오.',
    withTest: '이 작업이 테스트를 통과했다는 기록은 없으므로 먼저 명령을 확인하십시오.',
  },
  accepted: {
    replayed: '업그레이드 후에 채점',
    claimed: '제출한 대로 인정',
    withTest: '테스트를 포함하여 제출한 대로 인정',
  },
  passed: (passMark) => `합격(합격 기준 ${passMark}%)`,
  minimum: '더 좋은 결과가 있으면 그 결과를 집계',
  undo: '변경을 취소하고 학생의 결과를 집계',
  reason: '사유',
  told: '성적과 사유가 학생에게 표시됩니다.',
  toldLater: '이 이름으로 수업에 참여하는 사람에게 성적과 사유가 표시됩니다.',
  untold: '실시간 수업에 참여하지 않은 학생이므로 직접 알리십시오.',
  save: '저장',
  list: '성적 변경 내역',
  export: '변경 내역 내보내기',
};

export const changeMessages: Catalog<typeof en> = { en, ko };
