import * as z from 'zod/mini';
import { EDITION } from '../../drills/edition';
import { ANY } from '../../drills/set-code';
import { DIFFICULTIES, TOPIC_IDS } from '../../drills/topics';
import { field, list, optional } from '../../lab/format/schema-fields';
import { TOOL_SETS } from '../../world/tool-set';
import { ENTRIES } from '../contents';
import { COURSE_EDITIONS } from '../editions';
import { SKILLS } from '../skills';

export const TITLE_MAX = 200;

const line = z.string().check(z.minLength(1), z.maxLength(TITLE_MAX));
const title = z.union([line, z.strictObject({ ko: line, en: line })]);

const chapter = z.strictObject({
  chapter: field(z.enum(ENTRIES.map(({ id }) => id)), { en: 'The id of a chapter.', ko: '장의 id입니다.' }),
});

const lab = z.strictObject({
  lab: field(line, {
    en: 'The id of a built-in lab, or the folder of your own.',
    ko: '내장 실습의 id 또는 직접 만든 실습의 폴더 이름입니다.',
  }),
  mode: optional(z.enum(['guided', 'challenge']), {
    en: 'The mode in which the lab first opens.',
    ko: '실습을 처음 열 때의 모드입니다.',
  }),
  skills: optional(list(z.enum(SKILLS.map(({ id }) => id))), {
    en: 'The skills that the lab counts towards.',
    ko: '이 실습이 반영되는 역량입니다.',
  }),
});

const drills = z.strictObject({
  drills: field(z.enum([ANY, ...TOPIC_IDS]), {
    en: 'The topic of a drill set. Each student gets a different drill.',
    ko: '드릴 세트의 주제입니다. 학생마다 다른 문제를 받습니다.',
  }),
  difficulty: optional(z.enum(DIFFICULTIES), { en: 'The default is beginner.', ko: '기본값은 beginner입니다.' }),
  seed: optional(z.int().check(z.minimum(0), z.maximum(999_999)), {
    en: 'Another number gives other drills. The default is 1.',
    ko: '숫자를 바꾸면 다른 문제가 나옵니다. 기본값은 1입니다.',
  }),
  edition: optional(z.int().check(z.minimum(1), z.maximum(EDITION)), {
    en: `The edition of the causes to draw from. The newest is ${EDITION}, and the default is 3, or the first with this topic.`,
    ko: `문제의 원인을 뽑을 판입니다. 최신 판은 ${EDITION}, 기본값은 3입니다. 3판에 없는 주제는 처음 실린 판을 씁니다.`,
  }),
});

const activity = z.union([chapter, lab, drills]);

const day = z.strictObject({
  title: optional(title, { en: 'The subject of the day.', ko: '그날의 주제입니다.' }),
  activities: field(list(activity), {
    en: 'Chapters, labs and drill sets, in order.',
    ko: '장, 실습, 드릴 세트를 순서대로 적습니다.',
  }),
});

/** The schema of `course.yaml`. */
export const syllabusSchema = z.strictObject({
  format: optional(z.literal([1, 2]), {
    en: 'The version of this file format. A course with an exam from "New exam" has format 2.',
    ko: '파일 형식의 버전입니다. ‘새 시험’으로 만든 시험이 있는 과정은 형식 2입니다.',
  }),
  title: field(title, { en: 'The name of the course.', ko: '과정의 이름입니다.' }),
  tools: optional(z.enum(TOOL_SETS), { en: 'The versions of pcs and Pacemaker.', ko: 'pcs와 Pacemaker의 버전입니다.' }),
  slides: optional(z.literal(COURSE_EDITIONS), {
    en: 'The edition of the lecture slides, whose exercises the course page lists.',
    ko: '강의 슬라이드의 판입니다. 과정 페이지에 그 판의 연습문제가 나옵니다.',
  }),
  days: field(list(day, 1), { en: 'The days of the course, in order.', ko: '과정의 일정을 하루씩 순서대로 적습니다.' }),
});

export type SyllabusFile = z.infer<typeof syllabusSchema>;
export type ActivityEntry = z.infer<typeof activity>;
