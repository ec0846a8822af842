import type { Results } from './suite';

/** For each case, `passes` or the reason why it fails. Where results name only their failures, any case that isn't listed passes. */
export type Baseline = Readonly<Record<string, string>>;

const PASSES = 'passes';
const NEVER_PASSED = 'has never passed';
const UNEXPLAINED = 'not looked into yet';

export interface Changes {
  /** Cases that passed once, and now fail or did not run. */
  readonly lost: readonly string[];
  /** Known failures that pass now. */
  readonly won: readonly string[];
  /** Cases that the baseline doesn't have. */
  readonly added: readonly string[];
  /** Accepted losses whose reasons have yet to be written. */
  readonly unexplained: readonly string[];
}

export function changesOf(baseline: Baseline, { failures, names }: Results): Changes {
  const known = new Map(Object.entries(baseline));
  const ran = (name: string) => names?.includes(name) ?? true;
  const passes = (name: string) => ran(name) && !failures.has(name);
  const passed = (name: string) => (known.has(name) ? known.get(name) === PASSES : names === undefined);
  const all = [...new Set([...known.keys(), ...failures.keys()])];
  return {
    lost: all.filter((name) => passed(name) && !passes(name)),
    won: [...known.keys()].filter((name) => !passed(name) && passes(name)),
    added: (names ?? []).filter((name) => !known.has(name)),
    unexplained: [...failures.keys()].filter((name) => known.get(name) === UNEXPLAINED),
  };
}

/** The baseline with the cases that were won or added. A lost case stays as it was, unless losses are accepted. */
export function updated(baseline: Baseline | undefined, results: Results, acceptLosses: boolean): Baseline {
  const { failures, names } = results;
  const known = new Map(Object.entries(baseline ?? {}));
  const lost = baseline ? changesOf(baseline, results).lost : [];
  const next = new Map((names ?? []).map((name) => [name, PASSES]));
  for (const name of failures.keys())
    if (!lost.includes(name)) next.set(name, known.get(name) ?? NEVER_PASSED);
    else if (acceptLosses) next.set(name, UNEXPLAINED);
  if (!acceptLosses && names) for (const name of lost) next.set(name, PASSES);
  return Object.fromEntries(next);
}
