import { join } from 'node:path';
import { test } from 'vitest';
import { expectKnownDifferences } from '../conformance/known-differences';
import { expectedRows, unmet } from './expectation';
import { quorate } from './quorate';

const FOLDER = 'test/cases/stress';

const rows = expectedRows<{ name: string; world: string; status: string; match?: string; flag?: string }>(FOLDER);

for (const { name, world, status, match, flag } of rows)
  test(`the stress test judges ${name}`, { timeout: 900_000 }, async () => {
    const output = await quorate(
      'stress',
      ...(flag ? [flag] : []),
      '--jobs',
      '1',
      '--world',
      world,
      join(FOLDER, `${name}.txt`),
    );
    expectKnownDifferences(FOLDER, name, unmet(name, { rc: Number(status), match }, output));
  });
