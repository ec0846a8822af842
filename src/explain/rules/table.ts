/** The rules as they are written in content/rules. */
import * as z from 'zod/mini';
import { CIB_RULES } from '../../analysis/review/cib';
import { NODE_RULES, SAN_RULES } from '../../analysis/review/machines';
import { entryOf } from '../../kernel/records';
import type { Translated } from '../../text/translated';
import { MECHANISMS } from './mechanisms';

const FILES = import.meta.glob<unknown>('../../../content/rules/*.yaml', {
  query: '?data',
  import: 'default',
  eager: true,
});

const REVIEW_RULES: Readonly<Record<string, { readonly reason: Translated }>> = {
  ...CIB_RULES,
  ...NODE_RULES,
  ...SAN_RULES,
};

const text = z.optional(z.string());

const writtenRule = z.strictObject({
  key: text,
  when: z.optional(z.enum([...MECHANISMS.keys()])),
  has: text,
  wants: text,
  agent: text,
  command: text,
  error: text,
  cure: text,
  seen: text,
  review: text,
  ko: text,
  en: text,
});

const rulesByChapter = z.record(z.string(), z.array(writtenRule));

export interface Entry {
  readonly chapter: string;
  readonly text: Translated;
  /** Its named groups are its wildcards. A rule about a command has none. */
  readonly key?: RegExp;
  readonly when?: string;
  /** The review rule that must report something in the student's cluster. */
  readonly review?: string;
  /** It has no condition on the student's cluster, and only says what an option means. */
  readonly isDefinition: boolean;
  readonly conditions: readonly (readonly [field: string, pattern: RegExp])[];
}

const whole = (pattern: string) => new RegExp(`^(?:${pattern})$`, 'is');

const keyPattern = (key: string) =>
  whole(key.replace(/\*\*?/g, (stars, at) => `(?<at${at}>${stars === '*' ? '\\S+' : '.+'})`));

function readEntry(chapter: string, written: z.infer<typeof writtenRule>): Entry {
  const { key, when, review, ko, en, ...patterns } = written;
  const text = ko && en ? { ko, en } : entryOf(REVIEW_RULES, review ?? '')?.reason;
  if (!text) throw new Error(`a rule of the chapter "${chapter}" has no text: ${JSON.stringify(written)}`);

  const { has, command, error, seen } = patterns;
  const isDefinition = [when, review, has, command, error, seen].every((each) => each === undefined);
  if (isDefinition && key === undefined)
    throw new Error(`a rule of the chapter "${chapter}" has no condition: ${JSON.stringify(written)}`);

  const conditions = Object.entries(patterns).map(([field, pattern]) => [field, whole(pattern)] as const);
  return {
    chapter,
    text,
    key: key === undefined ? undefined : keyPattern(key),
    when,
    review,
    isDefinition,
    conditions,
  };
}

export const TABLE: readonly Entry[] = Object.values(FILES)
  .flatMap((file) => Object.entries(rulesByChapter.parse(file)))
  .flatMap(([chapter, rules]) => rules.map((written) => readEntry(chapter, written)));
