import * as z from 'zod/mini';
import { action } from './action-schema';
import { observation } from './check-schema';
import { command, condition, field, id, list, machine, optional, seconds, translated } from './schema-fields';

/** The schema of a scripted trial of the exam. */

const expected = {
  text: field(translated, { en: 'The condition in words.', ko: '조건을 설명하는 글입니다.' }),
  holds: condition,
};

export const trial = z.strictObject({
  id,
  title: field(translated, { en: 'What is done to the cluster.', ko: '클러스터에 일어나는 일입니다.' }),
  weight: optional(z.number().check(z.minimum(0), z.maximum(1000)), {
    en: 'Its points. A trial with a weight must be passed to pass a lab without passMark.',
    ko: '배점입니다. passMark가 없으면 배점이 있는 시험을 통과해야 실습을 통과합니다.',
  }),
  discreet: optional(z.boolean(), {
    en: "A failure doesn't say which entry of expect was missed, or why.",
    ko: '실패해도 expect의 어느 조건을 왜 충족하지 못했는지 알려 주지 않습니다.',
  }),
  do: optional(list(action, 1), {
    en: 'Faults, waits and commands, in this order.',
    ko: '순서대로 실행하는 장애, 대기, 명령입니다.',
  }),
  expect: field(
    list(
      z.strictObject({
        text: expected.text,
        ...observation,
        within: optional(seconds, {
          en: 'Simulated seconds after the last action at which it must hold. Required if the trial has actions.',
          ko: '마지막 동작 뒤 이 시간(시뮬레이션 초)이 지난 시점에 참이어야 합니다. do가 있으면 반드시 씁니다.',
        }),
      }),
    ),
    {
      en: 'What must hold, each entry when its within is up.',
      ko: '각자의 within이 지난 시점에 참이어야 하는 조건입니다.',
    },
  ),
  noWorse: optional(
    z.strictObject({
      strict: optional(z.boolean(), {
        en: 'SQL and NFS clients count too, and so does how many nodes can take over after a crash. The default is true.',
        ko: 'SQL과 NFS 클라이언트, 리소스 장애 뒤에 서비스를 넘겨받을 수 있는 노드 수도 비교합니다. 기본값은 true입니다.',
      }),
      after: optional(list(z.strictObject({ when: condition, machine, command })), {
        en: 'If something is worse, these commands are typed in the copy before it is compared again, each only if its condition holds.',
        ko: '나빠진 것이 있을 때, 다시 비교하기 전에 복사본에 입력할 명령입니다. 조건이 참인 것만 입력합니다.',
      }),
    }),
    {
      en: "No scenario of the stress test and no rule of the review is worse than before the faults of this lab. It needs an empty expect, and rules out do, always and the lab's after.",
      ko: '스트레스 테스트의 시나리오와 구성 검토의 규칙 가운데 이 실습의 faults를 주입하기 전보다 나빠진 것이 없습니다. expect는 빈 목록으로 쓰며, do, always, 실습의 after와 함께 쓸 수 없습니다.',
    },
  ),
  always: optional(z.strictObject(expected), {
    en: 'What must hold at every moment of the trial, except during commands that prepare its first fault.',
    ko: '시험 중 매 순간 참이어야 하는 조건입니다. 첫 장애를 준비하는 명령이 실행되는 동안은 제외합니다.',
  }),
});
