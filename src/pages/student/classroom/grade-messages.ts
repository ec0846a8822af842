import type { ToldGrade, ToldScore } from '../../../classroom/live/protocol';
import type { Score } from '../../../lab/grading/score';
import type { Catalog } from '../../../text/translated';

const figures = ({ points, of }: Score) => `${points} / ${of}`;

const en = {
  rule: 'Your best attempt counts, as a share of the lab’s points. A correction lowers it only if your instructor regrades, and then you are told.',
  fixed: 'This grade stays, even if you earn more. Only your instructor can change it.',
  grade: (grade: ToldScore) =>
    grade.isUnverified ? 'No grade: your work could not be verified' : `Grade: ${figures(grade)}`,
  best: (score: Score) => `Best so far: ${figures(score)}`,
  bestShare: (percent: number) => `Best so far: ${percent}%`,
  handedIn:
    'This is the score of your machines now. If the lab has been corrected, your instructor’s page may give more. The best attempt that you hand in counts, and “Save all my work” includes your best so far.',
  earned: (score: Score) => `Your best attempt scores ${figures(score)} by the goals before a correction.`,
  earlier: (score: Score) =>
    `By the goals before a correction, this work earns ${figures(score)}. That counts unless your instructor regrades.`,
  complete: 'Complete',
  regraded: 'Regraded',
  change: ({ reason, isUndone }: NonNullable<ToldGrade['change']>) =>
    `${isUndone ? 'Your instructor undid their change' : 'Changed by your instructor'}: ${reason}`,
  now: (score: Score) => `Your machines now: ${figures(score)}`,
  outdated: 'in the old version that you have open',
  untested: 'before the test',
  unticked: 'with goals that hold but have no tick yet',
  withheld: (percent: number) => `${percent}% of the points are withheld until the whole test passes.`,
  lowered: (lab: string, before: Score, now: ToldScore) =>
    now.isUnverified
      ? `Your instructor has regraded “${lab}”. Your work could not be verified, so your ${figures(before)} no longer counts. Ask your instructor.`
      : `Your instructor has regraded “${lab}”. Your grade went from ${figures(before)} to ${figures(now)}${now.passed ? '' : ' (not complete)'}.`,
  withdrawn:
    'You have met the goals of an earlier version, which no longer count. Open the lab from your course to complete it.',
  rival: 'You have different work in another version of this lab. Both are kept, and the better one counts.',
  takeRival: 'Continue the other work',
  keepOwn: 'Continue this work',
};

const ko: typeof en = {
  rule: '가장 좋은 시도를 실습 만점에 대한 비율로 집계합니다. 실습이 수정되어도 강사가 다시 채점할 때만 성적이 낮아지며, 그때는 알려 드립니다.',
  fixed: '더 높은 점수를 받아도 이 성적이 유지됩니다. 강사만 변경할 수 있습니다.',
  grade: (grade) => (grade.isUnverified ? '성적 없음: 작업을 검증하지 못했습니다' : `성적: ${figures(grade)}`),
  best: (score) => `최고 기록: ${figures(score)}`,
  bestShare: (percent) => `최고 기록: ${percent}%`,
  handedIn:
    '현재 머신의 점수입니다. 실습이 수정된 적이 있다면 강사의 페이지에서는 더 높을 수 있습니다. 제출한 시도 중 가장 좋은 것이 성적에 반영되며, 지금까지의 최고 기록은 “내 작업 모두 저장”으로 제출할 수 있습니다.',
  earned: (score) => `가장 좋은 시도는 수정 전 목표로 ${figures(score)}점입니다.`,
  earlier: (score) =>
    `이 작업은 수정 전 목표로 ${figures(score)}점입니다. 강사가 다시 채점하지 않는 한 이 점수가 반영됩니다.`,
  complete: '완료',
  regraded: '다시 채점됨',
  change: ({ reason, isUndone }) => `${isUndone ? '강사가 변경을 취소함' : '강사가 변경함'}: ${reason}`,
  now: (score) => `현재 머신: ${figures(score)}`,
  outdated: '지금 열린 이전 버전 기준',
  untested: '테스트 전',
  unticked: '충족되었지만 아직 체크되지 않은 목표 포함',
  withheld: (percent) => `테스트를 모두 통과할 때까지 점수의 ${percent}%가 보류됩니다.`,
  lowered: (lab, before, now) =>
    now.isUnverified
      ? `강사가 “${lab}” 실습을 다시 채점했습니다. 작업을 검증하지 못해 이전의 ${figures(before)}점은 더 이상 집계되지 않습니다. 강사에게 문의하십시오.`
      : `강사가 “${lab}” 실습을 다시 채점했습니다. 성적이 ${figures(before)}점에서 ${figures(now)}점${now.passed ? '' : '(미완료)'}으로 바뀌었습니다.`,
  withdrawn:
    '이전 버전의 목표를 달성했지만 이 목표는 더 이상 집계되지 않습니다. 과정에서 실습을 다시 열어 완료하십시오.',
  rival: '이 실습의 다른 버전에 따로 진행한 작업이 있습니다. 둘 다 보관되며 더 좋은 쪽을 집계합니다.',
  takeRival: '다른 작업 이어서 하기',
  keepOwn: '이 작업 이어서 하기',
};

export const gradeMessages: Catalog<typeof en> = { en, ko };
