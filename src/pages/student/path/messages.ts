import type { Catalog } from '../../../text/translated';

const en = {
  lead: 'Each unit has chapters to read and labs to do, and ends in a support ticket that you solve on your own.',
  whole: (done: number, of: number) => `${done} of ${of} completed`,
  left: (time: string) => `${time} left`,
  begin: 'Start',
  resume: 'Continue',
  here: 'You are here',
  read: 'Read',
  furtherLabs: 'Other labs',
  unfold: 'Unfold all units',
  ticket: {
    label: 'Ticket',
    title: 'Repair a broken cluster without hints',
    of: (unit: string) => `Ticket on “${unit}”`,
    solved: 'Solved on your own',
    open: 'In progress',
    hinted: 'Solved with hints: try another',
    'gave-up': 'Not solved: try another',
  },
  toCourse: 'Continue the course',
  toFinish: 'See what you have achieved',
  finish: {
    all: 'You have completed the course',
    final: 'You have completed the final exercise',
    ahead: 'The end of the course lies ahead',
    allLead: 'You have built clusters, broken them, and repaired ones that you had never seen.',
    finalLead:
      'Your cluster kept a database and a website alive through failures. The rest of the course is there when you want it.',
    aheadLead: 'This is what you have done so far.',
    counts: { chapter: 'chapters', lab: 'labs', ticket: 'tickets solved on your own' },
    skills: 'What you can do on your own',
    noSkills:
      'A skill is listed here once you have completed one of its labs as a challenge, or one of its drills without hints.',
    remaining: 'What is left',
    next: 'Where to go from here',
    keep: 'Keep your work',
  },
};

const ko: typeof en = {
  lead: '단원마다 본문을 읽고 실습한 뒤, 마지막에 장애 티켓 하나를 혼자 힘으로 해결합니다.',
  whole: (done, of) => `${of}개 중 ${done}개 완료`,
  left: (time) => `${time} 남음`,
  begin: '시작하기',
  resume: '이어서 하기',
  here: '현재 위치',
  read: '본문',
  furtherLabs: '그 밖의 실습',
  unfold: '모든 단원 펼치기',
  ticket: {
    label: '티켓',
    title: '고장 난 클러스터를 힌트 없이 고치기',
    of: (unit) => `‘${unit}’ 단원의 티켓`,
    solved: '혼자 해결함',
    open: '진행 중',
    hinted: '힌트를 보고 해결함: 다시 도전',
    'gave-up': '해결하지 못함: 다시 도전',
  },
  toCourse: '과정 이어서 하기',
  toFinish: '지금까지의 성과 보기',
  finish: {
    all: '과정을 모두 마쳤습니다',
    final: '종합 실습을 마쳤습니다',
    ahead: '아직 과정이 남아 있습니다',
    allLead: '클러스터를 만들고, 고장 내 보고, 처음 보는 클러스터까지 고쳤습니다.',
    finalLead:
      '직접 만든 클러스터가 장애 속에서도 데이터베이스와 웹 사이트를 지켰습니다. 남은 과정은 언제든 이어서 할 수 있습니다.',
    aheadLead: '지금까지 마친 내용입니다.',
    counts: { chapter: '마친 장', lab: '마친 실습', ticket: '혼자 해결한 티켓' },
    skills: '혼자 할 수 있는 일',
    noSkills: '실습을 도전 모드로 마치거나 드릴을 힌트 없이 풀면 그 역량이 여기에 나옵니다.',
    remaining: '남은 단원',
    next: '다음에 해 볼 일',
    keep: '작업 보관',
  },
};

export const pathMessages: Catalog<typeof en> = { en, ko };
