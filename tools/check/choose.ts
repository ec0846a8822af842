import type { Check, Run } from './check';

const INCLUDED: Readonly<Record<Run, readonly Run[]>> = {
  quick: ['quick'],
  ci: ['quick', 'ci'],
  release: ['quick', 'ci', 'release'],
  sweep: ['sweep'],
};

/** The checks of a run, or those whose names contain one of the words. A whole name picks that check alone, from any run. */
export function chooseChecks(checks: readonly Check[], run: Run, words: readonly string[] = []): Check[] {
  const offered = checks.filter((check) => INCLUDED[run].includes(check.run ?? 'ci') && check.replacedIn !== run);
  if (words.length === 0) return offered;

  const wanted = words.flatMap((word) => {
    const exact = checks.filter(({ name }) => name === word);
    const found = exact.length > 0 ? exact : offered.filter(({ name }) => name.includes(word));
    if (found.length === 0) throw new Error(`No check of this run is called "${word}". --list prints their names.`);
    return found;
  });
  return checks.filter((check) => wanted.includes(check));
}

/** Adds the checks that these need, even if they have passed: what they built may be gone, or from other sources. */
export function withNeeded(all: readonly Check[], wanted: readonly Check[]): Check[] {
  const chosen = new Set(wanted);

  // The loop also visits what it adds.
  for (const { needs = [] } of chosen)
    for (const needed of all.filter(({ name }) => needs.includes(name))) chosen.add(needed);

  // A shard or a rerun of a divisible check is not among `all`.
  return [...new Set([...all.filter((check) => chosen.has(check)), ...chosen])];
}
