import type { Catalog } from '../../../text/translated';

const en = {
  lead: 'Work on your own, on a new cluster each time.',
  minutes: (count: number) => `${count} min`,
  task: {
    about: 'Change one thing.',
    drawn: 'You get a working cluster and one thing to build or change. It takes 3 to 10 minutes.',
    start: 'Start a task',
    choose: 'Choose the task yourself',
    loading: 'Loading the tasks',
    results: { failed: 'Not solved', hinted: 'Done with help', unaided: 'Done alone' },
  },
  drill: {
    about: 'Repair a broken cluster.',
    skill: 'Skill',
    anySkill: 'Any skill',
    difficulty: 'Difficulty',
    levels: {
      beginner: 'There is one cause, and the symptom leads to it.',
      intermediate: 'The failure hides a second cause, or the cluster only looks healthy.',
      advanced: 'There are up to three causes. Most of them show only in the next failure.',
    },
    start: 'Start a drill',
    resume: 'Continue your drill',
    forClass: 'Make one link that gives each student a different drill of this skill and difficulty.',
  },
  exam: {
    about: 'Work against the clock.',
    skills: (chosen: number) => (chosen === 0 ? 'Choose the skills' : `Choose the skills (${chosen} chosen)`),
    anySkill: 'Any skill',
    length: 'Length',
    drawn: 'You get several tasks and one drill, without hints. Your cluster is graded after a restart and a crash.',
    fixed:
      'You build a whole cluster and its shared storage, always with the same tasks. It is graded after a restart.',
    caveat: 'It doesn’t predict your result in a real exam.',
    start: 'Start the exam',
    forClass: 'Make one link that gives each student their own exam, with the same skills, number of tasks and points.',
    nameNeeded:
      'This link gives each student their own exam. Enter the name under which you will hand it in. The timer starts at once.',
    openOwn: 'Start my exam',
  },
};

const ko: typeof en = {
  lead: '매번 새로운 클러스터에서 혼자 힘으로 풀어 봅니다.',
  minutes: (count) => `${count}분`,
  task: {
    about: '한 가지를 바꿉니다.',
    drawn: '동작하는 클러스터에서 한 가지를 구축하거나 변경합니다. 3~10분이 걸립니다.',
    start: '과제 시작',
    choose: '과제 직접 고르기',
    loading: '과제를 불러오는 중',
    results: { failed: '해결하지 못함', hinted: '도움받아 완료', unaided: '혼자 완료' },
  },
  drill: {
    about: '고장 난 클러스터를 고칩니다.',
    skill: '역량',
    anySkill: '모든 역량',
    difficulty: '난이도',
    levels: {
      beginner: '원인은 하나이고, 증상을 따라가면 찾을 수 있습니다.',
      intermediate: '장애 뒤에 잠복한 원인이 하나 더 있거나, 겉으로만 정상인 클러스터입니다.',
      advanced: '원인이 세 개까지 있습니다. 대부분은 다음 장애 때에야 드러납니다.',
    },
    start: '드릴 시작',
    resume: '진행 중인 드릴 계속하기',
    forClass: '링크 하나로 학생마다 이 역량과 난이도의 서로 다른 드릴을 나누어 줍니다.',
  },
  exam: {
    about: '제한 시간 안에 풉니다.',
    skills: (chosen) => (chosen === 0 ? '역량 고르기' : `역량 고르기 (${chosen}개 선택)`),
    anySkill: '모든 역량',
    length: '시간',
    drawn: '힌트 없이 과제 여러 개와 드릴 하나를 풉니다. 재시작과 노드 장애 뒤에 채점합니다.',
    fixed: '클러스터와 공유 스토리지를 모두 구축하며, 과제는 항상 같습니다. 재시작한 뒤에 채점합니다.',
    caveat: '실제 시험의 결과를 예측하지는 않습니다.',
    start: '시험 시작',
    forClass: '역량, 과제 수, 배점은 같고 문제는 학생마다 다른 링크 하나를 만듭니다.',
    nameNeeded: '이 링크는 학생마다 다른 시험을 엽니다. 제출할 때 쓸 이름을 입력하십시오. 타이머는 바로 시작됩니다.',
    openOwn: '내 시험 시작',
  },
};

export const practiceMessages: Catalog<typeof en> = { en, ko };
