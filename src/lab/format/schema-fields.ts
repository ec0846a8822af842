import * as z from 'zod/mini';
import type { Translated } from '../../text/translated';
import { LIMITS } from './limits';

/** The parts from which the schema of `lab.yaml` is built. Each field has a description in both languages. */

export const meanings = new WeakMap<object, Translated>();

export function field<Schema extends z.ZodMiniType>(schema: Schema, meaning: Translated): Schema {
  const own = schema.clone();
  meanings.set(own, meaning);
  return own;
}

export const optional = <Schema extends z.ZodMiniType>(schema: Schema, meaning: Translated) =>
  z.optional(field(schema, meaning));

export const list = <Schema extends z.ZodMiniType>(entry: Schema, least = 0) =>
  z.array(entry).check(z.minLength(least), z.maxLength(LIMITS.entries));

/** Allows placeholders, because editors validate before variables are substituted. */
export const machineName = z.string().check(z.regex(/^([a-z]|\{\{ ?\w+ ?\}\})([a-z0-9-]|\{\{ ?\w+ ?\}\})*$/));
export const machine = field(machineName, {
  en: "A machine's short name in lower case, such as node1.",
  ko: 'node1처럼 소문자로 쓴 머신의 짧은 이름입니다.',
});

export const translated = z.strictObject({
  ko: field(z.string(), { en: 'The text in Korean.', ko: '한국어 글입니다.' }),
  en: field(z.string(), { en: 'The text in English.', ko: '영어 글입니다.' }),
});

/** Also `$node` in an entry with `each`, and the machine that runs a resource or another one. */
export const machineReference = z
  .string()
  .check(z.regex(/^(([a-z]|\{\{ ?\w+ ?\}\})([a-z0-9-]|\{\{ ?\w+ ?\}\})*|\$node|(runs|spare)\(.+\))$/));
export const anyMachine = field(machineReference, {
  en: "A machine's short name in lower case, such as node1; or runs(RESOURCE), or spare(RESOURCE) for another online node.",
  ko: 'node1처럼 소문자로 쓴 머신의 짧은 이름입니다. runs(리소스)는 그 리소스를 실행하는 노드, spare(리소스)는 온라인인 다른 노드입니다.',
});
export const expression = z.string().check(z.maxLength(LIMITS.expression));
export const seconds = z.number().check(z.minimum(0), z.maximum(LIMITS.seconds));
export const command = field(z.string(), { en: 'A command line for bash.', ko: 'bash 명령 줄입니다.' });
export const condition = field(expression, {
  en: "A CEL condition, such as machines.node1.hostname == 'web1'.",
  ko: "machines.node1.hostname == 'web1' 같은 CEL 조건입니다.",
});
export const shows = field(expression, {
  en: 'A regular expression that the output must match; ^ and $ are the ends of a line.',
  ko: '출력과 맞아야 하는 정규 표현식입니다. ^와 $는 줄의 처음과 끝입니다.',
});
export const id = field(z.string(), {
  en: 'A short name that no other entry of this list has.',
  ko: '이 목록에서 겹치지 않는 짧은 이름입니다.',
});
export const word = z.union([z.string().check(z.regex(/^.{1,64}$/)), z.number()]);

export const resource = field(expression.check(z.minLength(1)), {
  en: "A resource's id, or its agent and parameters: Filesystem directory=/srv.",
  ko: '리소스의 id, 또는 에이전트와 파라미터입니다. 예: Filesystem directory=/srv',
});

export const each = optional(list(machine, 1).check(z.maxLength(32)), {
  en: 'Repeats this entry for each of these machines, whose name replaces $node.',
  ko: '이 항목을 머신마다 반복합니다. $node 자리에 머신 이름이 들어갑니다.',
});
