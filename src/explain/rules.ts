/** The written rules of content/rules.yaml. Each has a condition on the student's cluster or on a refused line. */
import * as z from 'zod/mini';
import WRITTEN from '../../content/rules.yaml?data';
import { type Effect, effectsBetween, type Fact } from '../lab/effects';
import type { Blame } from './blame';
import type { Inquiry } from './inquiry';
import { sentencesOf } from './seen/heading';
import { hasValue } from './words/tokens';

const pattern = z.pipe(
  z.string(),
  z.transform((text) => new RegExp(`^(?:${text})$`, 'is')),
);
const text = { chapter: z.string(), ko: z.string(), en: z.string() };

const RULES = z
  .strictObject({
    facts: z.array(z.strictObject({ key: pattern, has: pattern, ...text })),
    errors: z.array(z.strictObject({ error: pattern, ...text })),
  })
  .parse(WRITTEN);

type Rule = Required<Pick<Blame, 'rule' | 'reading'>>;

const asRule = ({ chapter, ko, en }: { chapter: string; ko: string; en: string }): Rule => ({
  rule: { ko, en },
  reading: chapter,
});

/** The rule about one of these facts, with the value that it has now. */
export function ruleOfFacts(facts: readonly Fact[]): Rule | undefined {
  const found = RULES.facts.find(({ key, has }) =>
    facts.some((fact) => fact.now !== false && key.test(fact.key) && has.test(String(fact.now))),
  );
  return found && asRule(found);
}

export function ruleOfError(error: string): Rule | undefined {
  const found = RULES.errors.find((each) => each.error.test(error));
  return found && asRule(found);
}

const OPTION = /^(?:setting|parameter|meta|property|default|op) .*?([\w-]+)$/;

/** The reason that comes with the finding, or else the rule about an option that the student has set and the finding names. */
export function ruleBehind({ work, world, failure: { reason, rule } }: Inquiry): Blame | undefined {
  if (rule) return { label: sentencesOf(rule.reason)[0], quotes: [], rule: rule.reason };

  const isNamed = ({ key }: Effect) => {
    const option = OPTION.exec(key)?.[1];
    return option !== undefined && hasValue(reason.en, option);
  };
  const found = ruleOfFacts(effectsBetween(work.start, world).filter(isNamed));
  return found && { label: sentencesOf(found.rule)[0], quotes: [], ...found };
}
