/** The words of the roster, shared by the class page, its CSV and `quorate grade`. */

const en = {
  standings: {
    passed: 'Complete',
    open: 'Not complete',
    unverified: 'Not verified',
    refused: 'Refused',
    waiting: 'Not checked yet',
  },
  verdicts: { met: 'met', unmet: 'not met', unsettled: 'not settled yet' },
  columns: {
    name: 'Name',
    standing: 'Standing',
    points: 'Points',
    of: 'Out of',
    exam: 'Exam',
    examPoints: 'Exam points',
    minutes: 'Simulated minutes',
    date: 'Handed in',
    source: 'File',
    notes: 'Notes',
    release: 'Release',
    recorded: 'Recorded verdicts (not verified)',
  },
  gradedBy: {
    released: (release: string) => `Graded by this lab’s goals in release ${release}.`,
    equivalent: 'Made with another version of this lab, and verified with yours.',
    regraded: 'Regraded with the current goals.',
    lost: (goals: string) => `Recorded as met, but not met now: ${goals}.`,
  },
  recorded: (met: number, of: number) => `It records ${met} of ${of} goals as met.`,
  exam: (passed: boolean): string => (passed ? 'passed' : 'failed'),
  copies: (names: string) => `The same run as ${names}.`,
  otherValues: 'Solved with other values than this name gets.',
  superseded: 'A later result of this student counts.',
  supersededStanding: 'Superseded',
  namesake: 'Another result has this name and may be another student’s. Both count.',
};

const ko: typeof en = {
  standings: { passed: '완료', open: '미완료', unverified: '검증 안 됨', refused: '인정 불가', waiting: '확인 전' },
  verdicts: { met: '달성', unmet: '미달성', unsettled: '판정 대기' },
  columns: {
    name: '이름',
    standing: '상태',
    points: '점수',
    of: '만점',
    exam: '시험',
    examPoints: '시험 점수',
    minutes: '시뮬레이션 시간(분)',
    date: '제출 시각',
    source: '파일',
    notes: '비고',
    release: '버전',
    recorded: '기록된 판정(검증 안 됨)',
  },
  gradedBy: {
    released: (release) => `${release} 버전 당시의 목표로 채점했습니다.`,
    equivalent: '내용이 다른 실습에서 만든 결과이며, 지금 열린 실습으로 검증했습니다.',
    regraded: '현재 목표로 다시 채점했습니다.',
    lost: (goals) => `달성으로 기록되었지만 지금은 미달성인 목표: ${goals}.`,
  },
  recorded: (met, of) => `기록상으로는 목표 ${of}개 중 ${met}개를 달성했습니다.`,
  exam: (passed) => (passed ? '통과' : '실패'),
  copies: (names) => `같은 실행을 제출한 학생: ${names}.`,
  otherValues: '이 이름에 주어지는 값이 아닌 다른 값으로 풀었습니다.',
  superseded: '같은 학생이 나중에 낸 결과를 집계합니다.',
  supersededStanding: '이전 결과',
  namesake: '이름이 같은 결과가 또 있으며 동명이인일 수 있습니다. 둘 다 집계합니다.',
};

export const rosterMessages = { en, ko };
