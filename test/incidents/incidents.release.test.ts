import { test } from 'vitest';
import { expectTrueAccount } from './expect-true';

test.each(Array.from({ length: 60 }, (_, at) => at + 1))(
  'the account of generated incident %i is true',
  expectTrueAccount,
);

test('a DC that has lost a node does not vouch for its resources', () => expectTrueAccount(10_000_003));
