import * as z from 'zod/mini';
import { REQUIREMENTS_FILE } from '../../format/files';
import type { Lab } from '../../format/model';
import { entriesOf } from '../../format/reading/entries';
import { field } from '../../format/schema-fields';
import { variation } from '../../format/variation-schema';

const text = z.string().check(z.minLength(1));

const requirement = z.strictObject({
  says: field(text, {
    en: "The words of the lab's text that ask for it.",
    ko: '이 조건을 요구하는 본문의 구절입니다.',
  }),
  ...variation.shape,
  fails: field(text, {
    en: 'The id of the goal or trial that must refuse the attempt.',
    ko: '이 오답을 거부해야 하는 목표나 시험의 id입니다.',
  }),
});

/** Something that a lab's text asks for, an attempt that overlooks it, and the check that notices. */
export type Requirement = z.output<typeof requirement> & { readonly line: number };

/** Throws LabError. */
export const requirementsOf = (lab: Lab): Requirement[] => entriesOf(lab, REQUIREMENTS_FILE, requirement);
