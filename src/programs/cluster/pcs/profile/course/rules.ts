/** The rules that pcs reads with its general parser. */
export interface RuleProfile {
  readonly dateOptions: Readonly<Record<'datespec' | 'duration', readonly string[]>>;
  /** The order in which wrong date options are reported. */
  readonly checkOrder: (given: readonly string[], allowed: readonly string[]) => Iterable<string>;
  /** The score attribute of a rule whose score means nothing. Older schemas demand one. */
  readonly unusedScore: (score: string) => Record<string, string>;
  /** The oldest schema for a rule with these kinds of expressions. */
  readonly schemaFor: (kinds: ReadonlySet<string>) => string | undefined;
  /** Printed for a rule that is typed as several arguments. */
  readonly severalWordsWarning?: string;
}

const UNITS = ['hours', 'monthdays', 'months', 'moon', 'weekdays', 'weeks', 'weekyears', 'years', 'yearsdays'];

export const rules: RuleProfile = {
  dateOptions: { datespec: UNITS, duration: UNITS },
  checkOrder: (given) => given.filter((name, at) => given.lastIndexOf(name) === at),
  unusedScore: (score) => ({ score }),
  schemaFor: (kinds) => (kinds.has('resource') || kinds.has('op') ? '3.4' : undefined),
};
