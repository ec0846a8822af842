import * as z from 'zod/mini';
import { list, optional } from './schema-fields';

const text = z.string().check(z.minLength(1));

/** An attempt, written as changes to one of the lab's scripts. */
export const variation = z.strictObject({
  from: optional(text, {
    en: 'The script that the attempt is made from; default solution.sh.',
    ko: '오답의 바탕이 되는 스크립트입니다. 기본값은 solution.sh입니다.',
  }),
  without: optional(z.union([text, list(text, 1)]), {
    en: 'Leaves out the steps that contain this text.',
    ko: '이 글이 들어 있는 단계를 뺍니다.',
  }),
  replace: optional(z.record(text, z.string()), {
    en: 'Texts in the commands, each with its replacement.',
    ko: '명령에서 찾을 글과 그 대신 넣을 글입니다.',
  }),
  append: optional(text, { en: 'Further steps, as in a script.', ko: '스크립트 형식으로 덧붙일 단계입니다.' }),
});

export type Variation = z.output<typeof variation>;
