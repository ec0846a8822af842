import type { Translated } from '../../text/translated';

/** The heading of a demand that isn't met, by its kind. Repeating the demand there would read like a success. */
export const FAILURES = {
  read: { ko: '실습을 읽을 수 없습니다', en: "the lab can't be read" },
  review: { ko: '실습 파일에 잘못이 있습니다', en: "the lab's files have a mistake" },
  nothing: { ko: '시작 상태의 채점이 잘못되었습니다', en: 'the start is graded wrongly' },
  solution: { ko: '풀이가 통과하지 못합니다', en: "a solution doesn't pass" },
  expressions: { ko: '계산할 수 없는 식이 있습니다', en: "an expression can't be evaluated" },
  omission: { ko: '이 단계를 빼도 알아채지 못합니다', en: 'leaving out a step goes unnoticed' },
  requirement: { ko: '본문의 조건이 검사와 맞지 않습니다', en: "a requirement of the text isn't tied to its check" },
  misconception: { ko: '오개념을 의도대로 알아보지 못합니다', en: "a misconception isn't recognized as intended" },
  'near-miss': { ko: '오답을 의도대로 걸러 내지 못합니다', en: "a wrong attempt doesn't fail as intended" },
  hints: { ko: '힌트를 따라도 목표에 이르지 못합니다', en: "the hints don't lead to every goal" },
  exam: { ko: '풀이가 시험을 통과하지 못합니다', en: 'a solution fails the exam' },
  offer: { ko: '시험을 통과할 수 없을 때 시험을 권합니다', en: 'the exam is offered before it can be passed' },
  symptom: { ko: '본문이 말하는 증상이 나타나지 않습니다', en: "a promised symptom doesn't appear" },
  tools: { ko: '최신 도구에서는 풀이가 통과하지 못합니다', en: "a solution doesn't pass with the current tools" },
  spelling: { ko: '표기만 다른 풀이가 통과하지 못합니다', en: 'another spelling is refused' },
  harm: { ko: '해로운 변경을 알아채지 못합니다', en: 'a harmful change goes unnoticed' },
  typo: { ko: '오타가 있으면 힌트가 목표로 이끌지 못합니다', en: "the hints don't lead on from a typo" },
  variant: { ko: '효과가 같은 풀이가 통과하지 못합니다', en: 'an equivalent solution is refused' },
  option: { ko: '옵션을 뺀 풀이의 채점이 잘못되었습니다', en: 'a dropped option is graded wrongly' },
  weakening: { ko: '새로 생긴 약점을 알아채지 못합니다', en: 'a new weakness goes unnoticed' },
} satisfies Record<string, Translated>;
