import type { Catalog } from '../../../text/translated';

const en = {
  hint: 'Hint',
  hintCounts: 'After the hint, this task no longer counts as done alone',
  moreHelp: 'Still stuck? “Finish and grade” shows what is missing, and a solution.',
  linkAbout: 'Copy link to this task',
};

const ko: typeof en = {
  hint: '힌트',
  hintCounts: '힌트를 보면 혼자 해결한 것으로 인정되지 않습니다',
  moreHelp: '그래도 막히면 끝내고 채점하십시오. 빠진 내용과 풀이를 볼 수 있습니다.',
  linkAbout: '이 과제의 링크 복사',
};

export const taskMessages: Catalog<typeof en> = { en, ko };
