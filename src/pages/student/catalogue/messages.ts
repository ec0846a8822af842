import type { Catalog } from '../../../text/translated';

function duration(minutes: number, hour: string, minute: string): string {
  const hours = Math.floor(minutes / 60);
  return [hours > 0 && `${hours}${hour}`, minutes % 60 > 0 && `${minutes % 60}${minute}`].filter(Boolean).join(' ');
}

const en = {
  title: 'Course',
  edition: 'Lecture slides',
  editions: { 2023: 'First edition', 2025: '2025 edition' },
  exercises: 'The labs of the 2025 edition, by PDF page',
  page: (page: number) => `p. ${page}`,
  credit:
    'The labs follow the course “The Opensource Cluster” by 최국현 (Gook Hyun Choi). Quorate’s texts are its own, and the author has not endorsed it.',
  original: 'The original course (CC BY 4.0)',
  imported: 'Other work that you have opened',
  lengths: {
    chapter: (time: string) => `${time} read`,
    lab: (time: string) => `${time} lab`,
    shop: (time: string) => `${time} lab`,
    challenge: (time: string) => `${time} challenge`,
    task: (time: string) => `${time} task`,
    drill: (time: string) => `${time} drill`,
    exam: (time: string) => `${time} exam`,
  },
  drill: (chapter: string) => `Find and repair a fault: ${chapter}`,
  shop: (disaster: string) => `Keep the shop open: ${disaster}`,
  lastTask: (task: string) => `Closing task: ${task}`,
  lastDrill: 'Closing drill: Repair a broken cluster',
  whole: (done: number, of: number) => `${done} of ${of} completed`,
  left: (time: string) => `${time} left`,
  settings: 'Versions and slides',
  toProgress: 'Progress and backup',
  backup: 'Backup',
  unfold: 'Unfold all units',
  work: 'One backup holds your progress, unfinished labs and results. Hand it in to your instructor, or open it in another browser to add it to the work there.',
  duration: (minutes: number) => duration(minutes, ' h', ' min'),
  difficulty: { beginner: 'Beginner', intermediate: 'Intermediate', advanced: 'Advanced' },
  done: 'Completed',
  questions: (done: number, of: number) => `${done} of ${of} questions`,
  goals: (met: number, of: number) => `${met} of ${of} goals`,
  challengeDone: 'Completed as a challenge',
  helped: 'Done with help',
  unsolved: 'Not solved',
  skipped: 'Skipped',
  optional: 'Optional',
  track: {
    definition:
      'In a split brain, nodes that have lost contact run the same service at once, and can damage its data. Fencing prevents this by cutting one side off from power or storage.',
    introduction: 'Read the chapter that explains both.',
    chapters: 'Explained in:',
    lead: 'These labs lead from your first split brain to the recovery of diverged data. Each ends with a test that breaks a copy of your cluster.',
    basics: 'If you have never used pcs, build your first cluster before you begin.',
    whole: (done: number, of: number) => `${done} of ${of} labs completed`,
  },
};

const ko: typeof en = {
  title: '과정',
  edition: '강의 슬라이드',
  editions: { 2023: '초판', 2025: '2025년판' },
  exercises: '2025년판 실습을 PDF 쪽 번호로 찾기',
  page: (page) => `${page}쪽`,
  credit:
    '실습은 최국현 님의 강의 “The Opensource Cluster”를 따릅니다. Quorate의 본문은 따로 작성했으며, 저자가 보증한 것은 아닙니다.',
  original: '원본 강의 자료 (CC BY 4.0)',
  imported: '그 밖에 열어 본 작업',
  lengths: {
    chapter: (time) => `읽기 ${time}`,
    lab: (time) => `실습 ${time}`,
    shop: (time) => `실습 ${time}`,
    challenge: (time) => `도전 ${time}`,
    task: (time) => `과제 ${time}`,
    drill: (time) => `드릴 ${time}`,
    exam: (time) => `시험 ${time}`,
  },
  drill: (chapter) => `장애 원인을 찾아 고치기: ${chapter}`,
  shop: (disaster) => `쇼핑몰 지키기: ${disaster}`,
  lastTask: (task) => `마무리 과제: ${task}`,
  lastDrill: '마무리 드릴: 고장 난 클러스터 고치기',
  whole: (done, of) => `${of}개 중 ${done}개 완료`,
  left: (time) => `${time} 남음`,
  settings: '버전과 슬라이드',
  toProgress: '진도와 백업',
  backup: '백업',
  unfold: '모든 단원 펼치기',
  work: '진도, 진행 중인 실습, 결과를 백업 파일 하나에 담습니다. 강사에게 제출할 수 있고, 다른 브라우저에서 열면 그곳의 작업과 합쳐집니다.',
  duration: (minutes) => duration(minutes, '시간', '분'),
  difficulty: { beginner: '초급', intermediate: '중급', advanced: '고급' },
  done: '완료',
  questions: (done, of) => `문제 ${done}/${of}`,
  goals: (met, of) => `목표 ${met}/${of}`,
  challengeDone: '도전으로 완료',
  helped: '도움받아 완료',
  unsolved: '해결하지 못함',
  skipped: '건너뜀',
  optional: '선택',
  track: {
    definition:
      '스플릿 브레인은 연결이 끊긴 노드들이 같은 서비스를 동시에 실행하는 상태이며, 데이터가 손상될 수 있습니다. 펜싱은 한쪽의 전원이나 스토리지 접근을 끊어 이를 막습니다.',
    introduction: '이를 설명하는 장을 읽어 보십시오.',
    chapters: '관련 장:',
    lead: '첫 스플릿 브레인부터 갈라진 데이터의 복구까지 차례로 실습합니다. 실습의 끝에서는 클러스터의 복사본에 장애를 일으켜 테스트합니다.',
    basics: 'pcs가 처음이라면 첫 클러스터부터 만들어 보십시오.',
    whole: (done, of) => `실습 ${of}개 중 ${done}개 완료`,
  },
};

export const catalogueMessages: Catalog<typeof en> = { en, ko };
