import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { labIds } from '../../../tools/lab-ids';

interface Expectation {
  readonly text?: { readonly en?: string };
  readonly holds?: string;
  readonly running?: unknown;
  readonly servedAt?: unknown;
}

/** How a state came about, which a look at the state can't tell. */
const EVENT = /\b(has booted|rebooted|is fenced|its fencing|fence device|fails over|notices)\b/;

const looksAtState = ({ holds, running, servedAt }: Expectation) => (holds ?? running ?? servedAt) !== undefined;

// A passed tile repeats these texts as facts, also for work that hasn't met the lab's goals.
test('an expectation that only looks at a state tells of no fencing, boot or failover', () => {
  const paths = labIds().map((id) => `labs/${id}/lab.yaml`);
  const expectations = paths.filter(existsSync).flatMap((path) => {
    const trials: { expect?: Expectation[] }[] = parse(readFileSync(path, 'utf8')).exam ?? [];
    return trials.flatMap((trial) => trial.expect ?? []);
  });
  const texts = expectations.filter(looksAtState).map(({ text }) => text?.en ?? '');

  expect(texts.length).toBeGreaterThan(0);
  expect(texts.filter((text) => EVENT.test(text))).toEqual([]);
});
