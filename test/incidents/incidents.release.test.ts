import { test } from 'vitest';
import { expectTrueAccount } from './expect-true';

test.each(Array.from({ length: 60 }, (_, at) => at + 1))(
  'the account of generated incident %i is true',
  expectTrueAccount,
);
