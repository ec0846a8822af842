import * as z from 'zod/mini';
import { REQUIREMENTS_FILE } from '../../format/files';
import type { Lab } from '../../format/model';
import { LabError } from '../../format/problem';
import { shapedBy } from '../../format/reading/shape';
import { Source } from '../../format/reading/source';
import { field, list, optional } from '../../format/schema-fields';
import { filled } from '../../format/variables';

const text = z.string().check(z.minLength(1));

const requirement = z.strictObject({
  says: field(text, {
    en: "The words of the lab's text that ask for it.",
    ko: '이 조건을 요구하는 본문의 구절입니다.',
  }),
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
  fails: field(text, {
    en: 'The id of the goal or trial that must refuse the attempt.',
    ko: '이 오답을 거부해야 하는 목표나 시험의 id입니다.',
  }),
});

/** Something that a lab's text asks for, an attempt that overlooks it, and the check that notices. */
export type Requirement = z.output<typeof requirement> & { readonly line: number };

/** Throws LabError. */
export function requirementsOf({ files, values }: Lab): Requirement[] {
  const written = files[REQUIREMENTS_FILE];
  if (written === undefined) return [];

  try {
    const source = new Source(written);
    const entries = shapedBy(
      list(requirement),
      source.mapTexts((each) => filled(each, values)),
      source,
    );
    return entries.map((entry, at) => ({ ...entry, line: source.place([at]).line }));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new LabError(error.problems.map((problem) => ({ ...problem, file: REQUIREMENTS_FILE })));
  }
}
