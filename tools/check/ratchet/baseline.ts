import type { Results } from './suite';

/** The reason why a case differs, by its name. Any case that isn't listed passes. */
export type Baseline = Readonly<Record<string, string>>;

const UNEXPLAINED = 'not looked into yet';

export interface Changes {
  /** Cases that fail and aren't listed. */
  readonly lost: readonly string[];
  /** Known failures that pass now. */
  readonly won: readonly string[];
  /** Accepted losses whose reasons have yet to be written. */
  readonly unexplained: readonly string[];
}

export function changesOf(baseline: Baseline, { failures }: Results): Changes {
  const known = new Map(Object.entries(baseline));
  return {
    lost: [...failures.keys()].filter((name) => !known.has(name)),
    won: [...known.keys()].filter((name) => !failures.has(name)),
    unexplained: [...failures.keys()].filter((name) => known.get(name) === UNEXPLAINED),
  };
}

/** The baseline without the cases that were won. Lost cases are added only if losses are accepted. */
export function updated(baseline: Baseline, { failures }: Results, acceptLosses: boolean): Baseline {
  const known = new Map(Object.entries(baseline));
  const listed = [...failures.keys()].filter((name) => acceptLosses || known.has(name));
  return Object.fromEntries(listed.map((name) => [name, known.get(name) ?? UNEXPLAINED]));
}
