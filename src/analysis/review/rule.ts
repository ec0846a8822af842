import type { Translated } from '../../text/translated';
import type { RuleId } from './rule-ids';

export interface Review {
  /** The rules that were applied. */
  readonly rules: readonly RuleId[];
  readonly findings: readonly ReviewFinding[];
}

/** What a rule says about every weakness of its kind. */
export interface Advice {
  readonly reason: Translated;
  /** The document and section that the rule rests on. */
  readonly source: string;
  readonly cure: Translated;
}

export interface ReviewFinding extends Advice {
  readonly rule: RuleId;
  /** The rule and its subject. The same weakness has the same key in two reviews. */
  readonly key: string;
  readonly resources?: readonly string[];
  /** Machine names in the review of a world, node names in that of a CIB. */
  readonly machines?: readonly string[];
  /** What was seen. */
  readonly text: Translated;
}

/** One weakness that a rule has seen. */
export interface Observation extends Translated {
  /** What tells it from the rule's other observations. Absent if the rule is about the whole cluster. */
  readonly subject?: string;
  readonly resources?: readonly string[];
  readonly machines?: readonly string[];
}

export interface Rule<Input> extends Advice {
  check(input: Input): readonly Observation[];
}

export function applyRules<Id extends RuleId, Input>(rules: Readonly<Record<Id, Rule<Input>>>, input: Input): Review {
  const ids = Object.keys(rules) as Id[];
  const findings = ids.flatMap((rule) => {
    const { check, reason, source, cure } = rules[rule];
    return check(input).map(
      ({ subject, resources = [], machines = [], ko, en }): ReviewFinding => ({
        rule,
        key: subject === undefined ? rule : `${rule}:${subject}`,
        ...(resources.length > 0 && { resources }),
        ...(machines.length > 0 && { machines }),
        text: { ko, en },
        reason,
        source,
        cure,
      }),
    );
  });
  return { rules: ids, findings };
}

/** The items by their keys, in order of first appearance. One cause gives one finding, so most rules group what they see. */
export function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): [key: string, items: [T, ...T[]]][] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return [...groups];
}

export const listed = (words: readonly string[]): string => [...new Set(words)].join(', ');
