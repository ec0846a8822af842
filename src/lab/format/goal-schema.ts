import * as z from 'zod/mini';
import { action } from './action-schema';
import { check } from './check-schema';
import { commandLines } from './promise-schema';
import {
  command,
  condition,
  each,
  expression,
  field,
  id,
  list,
  machine,
  machineReference,
  optional,
  resource,
  translated,
  word,
} from './schema-fields';

/** The schema of a goal and of its hints. */

export const goal = z.strictObject({
  id,
  level: optional(z.enum(['required', 'extended']), {
    en: 'required (default; with passMark, only for guards) is needed to pass; extended is what a careful administrator adds.',
    ko: 'required(기본값. passMark가 있으면 guard만 해당)는 통과에 필요하고, extended는 꼼꼼한 관리자가 더 하는 일입니다.',
  }),
  topic: optional(z.string(), {
    en: 'The id of the topic that its points count for.',
    ko: '이 목표의 점수가 집계되는 주제의 id입니다.',
  }),
  text: field(translated, { en: 'What is to be true, or the question.', ko: '이루어야 할 상태 또는 질문입니다.' }),
  succeeds: optional(commandLines, {
    en: 'Commands that must succeed in a copy, each behind a prompt: node1-3# systemctl is-active chronyd.',
    ko: '복사본에서 성공해야 하는 명령입니다. 프롬프트 뒤에 씁니다. 예: node1-3# systemctl is-active chronyd',
  }),
  neverStops: optional(resource, {
    en: 'Makes the goal a guard: this resource runs and serves its clients at every instant while the student works.',
    ko: '목표를 guard로 만듭니다. 학생이 작업하는 동안 이 리소스가 한순간도 멈추지 않고 클라이언트에 응답해야 합니다.',
  }),
  keeps: optional(list(expression, 1), {
    en: 'Makes the goal a guard: these directories, machines and resources stay as they were at the start (docs/reference/judge.md).',
    ko: '목표를 guard로 만듭니다. 이 디렉터리, 머신, 리소스가 시작할 때의 상태를 유지해야 합니다(docs/reference/judge.md).',
  }),
  checks: optional(list(check, 1), {
    en: 'All must pass. They are tried in this order, but slow ones may come last. Each has one condition, probe, answer or behaviour.',
    ko: '모두 통과해야 합니다. 순서대로 검사하지만, 오래 걸리는 검사는 뒤로 미룰 수 있습니다. 각각 조건, 프로브, 정답, 동작 검사 중 하나를 가집니다.',
  }),
  settling: optional(expression, {
    en: "While this holds, a failing goal may still come true by itself. Default with succeeds: '!idle'.",
    ko: "이 조건이 참인 동안은 목표가 저절로 이루어지기를 기다립니다. succeeds가 있으면 기본값은 '!idle'입니다.",
  }),
  latched: optional(z.boolean(), {
    en: 'Once met it stays met. Default: true for a question, else false.',
    ko: '한 번 이루면 유지됩니다. 기본값은 질문이면 true, 아니면 false입니다.',
  }),
  weight: optional(z.number().check(z.minimum(0), z.maximum(1000)), {
    en: 'The points that it is worth; default 1, or 0 for a guard.',
    ko: '배점입니다. 기본값은 1이고, guard는 0입니다.',
  }),
  penalty: optional(z.number().check(z.positive(), z.maximum(100)), {
    en: "The percentage of the earned points that is lost if this goal isn't met. Of several, the largest counts.",
    ko: '이 목표를 충족하지 못하면 얻은 점수에서 빼는 비율(%)입니다. 여러 개이면 가장 큰 값을 적용합니다.',
  }),
  minimumLoss: optional(z.number().check(z.positive()), {
    en: "With gradeAfterRestart: if this goal isn't met, at least so many points are lost. Those that other goals lose count towards it.",
    ko: 'gradeAfterRestart 실습에 씁니다. 이 목표를 충족하지 못하면 적어도 이만큼 감점합니다. 다른 목표에서 잃은 점수도 여기에 포함됩니다.',
  }),
  repair: optional(z.union([z.literal('undo'), list(z.strictObject({ when: condition, machine, command }), 1)]), {
    en: "With gradeAfterRestart: if this goal isn't met, other failing goals are graded again in a repaired copy. Give commands, or for a guard undo, which takes back the changes that broke it.",
    ko: 'gradeAfterRestart 실습에 씁니다. 이 목표를 충족하지 못하면, 실패한 다른 목표를 수리한 복사본에서 다시 채점합니다. 명령을 쓰거나, guard에는 원인이 된 변경을 되돌리는 undo를 씁니다.',
  }),
  partial: optional(z.boolean(), {
    en: 'Each check that passes earns its share of the weight.',
    ko: '통과한 검사의 비율만큼 부분 점수를 줍니다.',
  }),
  hidden: optional(z.boolean(), {
    en: 'Students learn what it asks when they have met it, or the work is over. It has no hints.',
    ko: '이루거나 작업이 끝난 뒤에야 내용이 보입니다. 힌트는 없습니다.',
  }),
  guard: optional(z.boolean(), {
    en: 'It is met at the start and must still be at the end, such as "keep the data". Its weight is 0 by default.',
    ko: '데이터 보존처럼 처음부터 이루어져 있고 끝까지 지켜야 하는 목표입니다. 기본 배점은 0입니다.',
  }),
  latent: optional(z.boolean(), {
    en: 'A fault that only the test shows may remain when it is met, so its hints with when are still given then.',
    ko: '이룬 뒤에도 테스트에서만 드러나는 결함이 남을 수 있습니다. when이 있는 힌트는 그때에도 제공됩니다.',
  }),
  tries: optional(z.int().check(z.minimum(1), z.maximum(100)), {
    en: 'How many answers the question takes; default any number. Undo and reset give none back.',
    ko: '질문에 답할 수 있는 횟수입니다. 기본값은 무제한입니다. 되돌리거나 초기화해도 횟수는 돌아오지 않습니다.',
  }),
  choices: optional(list(word, 2), {
    en: 'Answers to choose one from, each up to 64 characters.',
    ko: '하나를 고르는 보기입니다. 각각 64자까지 씁니다.',
  }),
});

export const hint = z.strictObject({
  goal: field(z.union([z.string(), list(z.string(), 1)]), {
    en: 'The id of the goal, trial or promise that it helps with, or a list of ids.',
    ko: '이 힌트가 돕는 목표, 시험 또는 보장 조건의 id입니다. 목록으로 여러 개를 쓸 수 있습니다.',
  }),
  each,
  when: optional(expression, {
    en: 'The state in which it fits (CEL); the first that fits is usually taken. Default: always.',
    ko: '이 힌트가 맞는 상태(CEL)입니다. 보통 처음 맞는 힌트를 씁니다. 없으면 항상 맞습니다.',
  }),
  nudge: field(translated, { en: 'Where to look.', ko: '어디를 볼지 알려 줍니다.' }),
  diagnosis: field(translated, { en: 'What is wrong.', ko: '무엇이 잘못되었는지 알려 줍니다.' }),
  command: optional(
    z.strictObject({
      machine: field(machineReference, { en: 'The machine to type on.', ko: '입력할 머신입니다.' }),
      type: command,
    }),
    {
      en: 'What to type, and where. Required unless the hint has do.',
      ko: '어디에 무엇을 입력할지 알려 줍니다. do가 없으면 필수입니다.',
    },
  ),
  do: optional(list(action, 1), {
    en: 'Instead of a command: faults and waits that meet the goal from the start.',
    ko: 'command 대신 씁니다. 시작 상태에서 목표를 이루는 장애와 대기입니다.',
  }),
});
