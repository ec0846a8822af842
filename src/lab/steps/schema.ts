/** The schema of a `lab.yaml` that has `steps`. */
import * as z from 'zod/mini';
import { labSchema } from '../format/schema';
import { field, list, optional, resource, translated } from '../format/schema-fields';

const slides = z.partial(z.pick(labSchema, { machines: true, subject: true, hints: true }));

const judged = z.pick(labSchema, {
  machines: true,
  subject: true,
  duration: true,
  goals: true,
  hints: true,
  exam: true,
  promises: true,
  tolerated: true,
  exempt: true,
});

const exercise = z.extend(z.partial(judged), {
  lab: optional(z.string(), {
    en: 'The lab whose goals, hints, test, text and solution the exercise takes.',
    ko: '이 연습이 목표, 힌트, 시험, 본문, 풀이를 가져올 실습입니다.',
  }),
  replace: optional(z.record(z.string().check(z.minLength(1)), z.string()), {
    en: "Texts to replace in all of that lab's files, such as an address that an earlier step has taken.",
    ko: '그 실습의 모든 파일에서 바꿀 글입니다. 예: 앞 단계에서 이미 사용한 주소',
  }),
  without: optional(list(z.string()), {
    en: "That lab's goals, trials, promises and files to leave out, by id or path.",
    ko: '그 실습에서 뺄 목표, 시험, 보장 조건의 id 또는 파일의 경로입니다.',
  }),
  unscored: optional(list(z.string()), {
    en: "That lab's goals that are needed but earn no points, and so may be met before the exercise begins.",
    ko: '그 실습의 목표 중 필요하지만 점수는 없는 것입니다. 연습을 시작하기 전에 이미 이루어져 있어도 됩니다.',
  }),
  rebuilds: optional(list(z.string().check(z.regex(/^[\w.+-]+$/)), 1), {
    en: 'What the exercise repeats of the demonstration: cluster, backstores or the name of a package. If one from before the exercise is brought back, nothing earns points.',
    ko: '시연에서 만든 것 중 이 연습에서 다시 만들 것입니다. cluster, backstores 또는 패키지 이름을 씁니다. 연습 전에 만든 것을 되살리면 점수를 받지 못합니다.',
  }),
  ends: optional(z.union([z.literal('all'), list(resource)]), {
    en: 'The earlier services that the exercise may end, or all. The others must go on working.',
    ko: '이 연습에서 없애도 되는 기존 서비스 또는 all입니다. 나머지는 계속 동작해야 합니다.',
  }),
});

const step = z.strictObject({
  // A part's id joins these with two hyphens, and ends in `slides` if it is no exercise.
  id: field(z.string().check(z.regex(/^(?!slides$)[a-z0-9]+(-[a-z0-9]+)*$/), z.maxLength(40)), {
    en: 'The name of its folder in steps/: lower-case letters, digits and single hyphens, but not slides.',
    ko: 'steps/ 아래의 폴더 이름입니다. 영문 소문자, 숫자, 하이픈을 씁니다. 하이픈을 잇달아 쓰거나 slides라고 할 수는 없습니다.',
  }),
  title: field(translated, { en: 'Its name in the list of steps.', ko: '단계 목록에 보이는 이름입니다.' }),
  slides: optional(z.extend(slides, { goals: labSchema.shape.goals }), {
    en: 'A demonstration that students follow, and that earns no points. The exercise begins once its required goals are met.',
    ko: '학생이 따라 하는 시연이며 점수는 없습니다. 필수 목표를 이루면 연습을 시작할 수 있습니다.',
  }),
  exercise: optional(exercise, {
    en: "What is graded, on the student's machines as they are.",
    ko: '학생의 머신을 있는 그대로 채점하는 연습입니다.',
  }),
});

const start = z.pick(labSchema, {
  id: true,
  title: true,
  world: true,
  topology: true,
  machines: true,
  variables: true,
  tools: true,
  enforcesLabels: true,
});

export const steppedSchema = z.extend(start, {
  steps: field(list(step, 1), {
    en: 'The steps, in order. Each goes on with the machines of the one before it.',
    ko: '순서대로 진행하는 단계입니다. 각 단계는 앞 단계의 머신을 그대로 이어받습니다.',
  }),
});

export type SteppedFile = z.infer<typeof steppedSchema>;
export type StepFile = z.infer<typeof step>;
export type ExerciseFile = z.infer<typeof exercise>;
