import type { Catalog } from '../../../text/translated';

const en = {
  heading: 'Next step',
  start: 'Start',
  resume: 'Continue',
  toQuestions: 'Go to the questions',
  reread: (chapter: string) => `Read the section in “${chapter}”`,
  skip: 'Skip',
  undo: 'Undo skip',
  questions: (count: number) => (count === 1 ? 'Answer a question again' : `Answer ${count} questions again`),
  reasons: {
    firstLab: () => 'It shows every command, so you need no reading first.',
    fromMemory: () => 'It resets the lab’s machines, and you build it again without the steps.',
    nextChapter: () => 'It is the next chapter that you haven’t read.',
    prepares: (work: string) => `It teaches what you need for “${work}”.`,
    prerequisite: (later: string) => `“${later}” builds on this earlier chapter.`,
    unanswered: () => 'This chapter has questions that you haven’t answered.',
    unpredicted: () => 'You have yet to predict a result in this chapter. A wrong prediction counts too.',
    applies: (chapter: string) => `It puts “${chapter}” into practice.`,
    checks: (chapter: string) => `You skipped “${chapter}”. This shows whether you know it.`,
    endsUnit: (unit: string) => `The unit “${unit}” ends with work that you do without hints.`,
    unfinished: () => 'You have begun this, and it isn’t finished yet.',
    track: () => 'It is the next lab on split brain and fencing.',
    scheduled: (day: string) => `Your instructor has planned it for ${day}.`,
    mistake: (chapter: string) => `You didn’t solve one like this on your own. “${chapter}” covers it.`,
    failedTask: () => 'That attempt didn’t pass. Read the section that teaches it, then try a newly drawn one.',
    secondChance: () => 'To end the unit, solve it without hints. Here is a second chance, newly drawn.',
    missedQuestions: () => 'You got an answer wrong last time.',
    dueQuestions: () => 'See whether you still remember what you answered earlier.',
  },
  end: {
    title: 'You have reached the end of the course',
    text: 'Practice has new tasks, drills and exams whenever you want them.',
    action: 'Go to Practice',
  },
};

export type Reason = keyof typeof en.reasons;

const ko: typeof en = {
  heading: '다음 단계',
  start: '시작하기',
  resume: '이어서 하기',
  toQuestions: '문제로 가기',
  reread: (chapter) => `“${chapter}” 장의 해당 부분 읽기`,
  skip: '건너뛰기',
  undo: '건너뛰기 취소',
  questions: (count) => `문제 ${count}개 다시 풀기`,
  reasons: {
    firstLab: () => '명령을 모두 알려 주므로 미리 읽을 것이 없습니다.',
    fromMemory: () => '머신을 초기화하고, 이번에는 단계 설명 없이 다시 만들어 봅니다.',
    nextChapter: () => '아직 읽지 않은 다음 장입니다.',
    prepares: (work) => `“${work}”에 필요한 내용을 배웁니다.`,
    prerequisite: (later) => `“${later}”의 바탕이 되는 장입니다.`,
    unanswered: () => '이 장에 아직 풀지 않은 문제가 있습니다.',
    unpredicted: () => '이 장에 아직 결과를 예측하지 않은 문제가 있습니다. 예측은 틀려도 괜찮습니다.',
    applies: (chapter) => `“${chapter}” 장의 내용을 직접 해 봅니다.`,
    checks: (chapter) => `건너뛴 “${chapter}” 장의 내용을 아는지 확인합니다.`,
    endsUnit: (unit) => `“${unit}” 단원의 마무리입니다. 힌트 없이 풀어 보십시오.`,
    unfinished: () => '시작했지만 아직 끝내지 않았습니다.',
    track: () => '스플릿 브레인과 펜싱의 다음 실습입니다.',
    scheduled: (day) => `강사가 정한 ${day} 일정입니다.`,
    mistake: (chapter) => `지난번에 혼자 해결하지 못한 유형입니다. “${chapter}” 장에서 다룹니다.`,
    failedTask: () => '지난 과제를 통과하지 못했습니다. 설명을 다시 읽고, 새로 뽑은 과제를 풀어 보십시오.',
    secondChance: () => '단원을 마치려면 힌트 없이 풀어야 합니다. 새로 뽑아 한 번 더 도전합니다.',
    missedQuestions: () => '지난번에 틀린 문제가 있습니다.',
    dueQuestions: () => '전에 푼 문제를 아직 기억하는지 확인합니다.',
  },
  end: {
    title: '과정의 끝까지 왔습니다',
    text: '연습에서 언제든 새 과제, 드릴, 시험을 풀 수 있습니다.',
    action: '연습으로 가기',
  },
};

export const nextMessages: Catalog<typeof en> = { en, ko };
