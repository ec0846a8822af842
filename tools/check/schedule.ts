import type { Check } from './check';
import type { SecondsOf } from './durations';
import { digestOf } from './fingerprint';

/** Checks that others wait for come first, and then the longest, so that no core is idle at the end. */
export function inStartOrder(checks: readonly Check[], secondsOf: SecondsOf): Check[] {
  const needed = new Set(checks.flatMap(({ needs = [] }) => needs));
  const rank = ({ name }: Check) => Number(needed.has(name));

  return checks.toSorted((a, b) => rank(b) - rank(a) || secondsOf(b) - secondsOf(a));
}

/** One of several shares of about equal length. `shard` is written as Vitest's and Playwright's is: `2/8`. */
export function shardOf(checks: readonly Check[], shard: string, secondsOf: SecondsOf): Check[] {
  const [index = 0, count = 0] = /^(\d+)\/(\d{1,3})$/.exec(shard)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > count) throw new Error('--shard takes INDEX/COUNT, such as 2/8');

  const loads = new Array<number>(count).fill(0);
  const whole = checks.filter(({ isDivisible }) => !isDivisible);
  const share = checks
    .filter(({ isDivisible }) => isDivisible)
    .map(
      (check): Check => ({ ...check, name: `${check.name} ${shard}`, command: [...check.command, `--shard=${shard}`] }),
    );

  for (const check of whole.toSorted((a, b) => secondsOf(b) - secondsOf(a))) {
    const least = Math.min(...loads);
    const lightest = loads.indexOf(least);

    loads[lightest] = least + secondsOf(check);
    if (lightest === index - 1) share.push(check);
  }
  return share;
}

/** As many checks as fit into some seconds, drawn by a seed. */
export function sampleOf(checks: readonly Check[], seed: string, seconds: number, secondsOf: SecondsOf): Check[] {
  const lotOf = ({ name }: Check) => digestOf(`${seed} ${name}`);
  const shuffled = checks.toSorted((a, b) => (lotOf(a) < lotOf(b) ? -1 : 1));

  const sample: Check[] = [];
  let left = seconds;
  for (const check of shuffled) {
    if (check.unavailable || secondsOf(check) > left) continue;

    sample.push(check);
    left -= secondsOf(check);
  }
  return sample;
}
