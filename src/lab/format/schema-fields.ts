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
