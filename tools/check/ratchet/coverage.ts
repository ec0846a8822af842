import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Suite } from './suite';

const NO_CASES = ['design', 'hooks', 'oracle/windows'];

/** These say in prose or pictures what should happen, so no runner can judge them. */
const WITHOUT_RUNNER = [
  'cases/inputs-0.4',
  'cases/instructors',
  'cases/instructors-0.8',
  'cases/live',
  'cases/page',
  'cases/page-0.4',
  'cases/page-0.8',
  'conformance-2/book',
];

/** Lines that say which parts of the shared folder no suite checks. */
export function coverageNotes(shared: string, suites: readonly Pick<Suite, 'covers'>[]): string[] {
  if (!existsSync(shared)) return ['skipped (ratchet): the recordings and cases of ../shared are not here'];
  const known = [...suites.flatMap(({ covers }) => covers), ...NO_CASES, ...WITHOUT_RUNNER];
  const uncovered = (prefix: string): string[] =>
    readdirSync(join(shared, prefix), { withFileTypes: true }).flatMap((entry) => {
      const path = prefix + entry.name;
      if (known.includes(path) || (entry.isFile() && !path.endsWith('.mjs'))) return [];
      return known.some((other) => other.startsWith(`${path}/`)) ? uncovered(`${path}/`) : path;
    });
  const unjudged = WITHOUT_RUNNER.filter((path) => existsSync(join(shared, path)));
  return [
    ...(unjudged.length > 0 ? [`skipped (ratchet): no runner exists for ${unjudged.join(', ')}`] : []),
    ...uncovered('').map((path) => `NOT COVERED: ../shared/${path}; add a suite for it in tools/check/ratchet`),
  ];
}
