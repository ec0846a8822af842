import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { parse } from 'yaml';
import type { Failure } from '../../src/conformance/recording';

export interface KnownDifference {
  readonly reason: string;
  /** Each is the name of a case, or `NAME:STEP`. */
  readonly cases: readonly string[];
}

/** Expects a case to fail in exactly the places that its folder's known-differences.yaml lists. */
export function expectKnownDifferences(folder: string, name: string, failures: readonly Failure[]): void {
  const file = join(folder, 'known-differences.yaml');
  const listed: KnownDifference[] = (existsSync(file) && parse(readFileSync(file, 'utf8'))) || [];
  const known = listed.flatMap(({ cases }) => cases).filter((id) => id === name || id.startsWith(`${name}:`));

  const unexpected = failures.filter(({ id }) => !known.includes(id));
  expect(unexpected.map(({ id, detail }) => `${id}: ${detail}`).join('\n\n'), `not listed in ${file}`).toBe('');

  const fixed = known.filter((id) => !failures.some((failure) => failure.id === id));
  expect(fixed, `these pass now, so remove them from ${file}`).toEqual([]);
}
