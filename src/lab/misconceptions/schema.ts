import * as z from 'zod/mini';
import { RULE_IDS } from '../../analysis/review/rule-ids';
import { expression, field, list, optional } from '../format/schema-fields';
import { variation } from '../format/variation-schema';

const ATTEMPTS_MAX = 8;

const text = z.string().check(z.minLength(1));

/** A misconception's effect and explanation, as a lab or `content/misconceptions.yaml` has them. */
export const description = z.strictObject({
  when: optional(expression, {
    en: 'Its effect on the machines, as a CEL condition.',
    ko: '이 오개념이 머신에 남기는 결과(CEL 조건)입니다.',
  }),
  review: optional(z.enum(RULE_IDS), {
    en: 'A rule of the configuration review that must report something.',
    ko: '문제를 보고해야 하는 구성 검토 규칙입니다.',
  }),
  command: optional(text, {
    en: 'A part of the lines to show. Without it, the card shows none.',
    ko: '보여 줄 명령의 일부입니다. 없으면 카드에 명령을 표시하지 않습니다.',
  }),
  ko: optional(text, { en: 'The explanation in Korean.', ko: '한국어 설명입니다.' }),
  en: optional(text, { en: 'The explanation in English.', ko: '영어 설명입니다.' }),
});

export const entry = z.strictObject({
  common: optional(text, {
    en: 'The id of a common misconception, whose effect and explanation it takes.',
    ko: '결과와 설명을 가져올 공통 오개념의 id입니다.',
  }),
  ...description.shape,
  explains: field(list(text, 1), {
    en: 'The ids of the goals and trials whose failure it explains.',
    ko: '이 오개념으로 실패를 설명할 수 있는 목표와 시험의 id입니다.',
  }),
  attempts: field(list(variation, 1).check(z.maxLength(ATTEMPTS_MAX)), {
    en: 'Attempts that act on it, each as changes to a script.',
    ko: '이 오개념에 따른 오답입니다. 각각 스크립트에서 바꿀 내용으로 씁니다.',
  }),
});
