import { expect, test } from 'vitest';
import { expectNamed } from './planted';

// A rule with its effects, and a cause that only the diagnosis finds. The sweep plants every cause.
test.each(['fence-device-banned', 'config-drift'])('the stress test names %s, in one finding', async (id) => {
  expect(await expectNamed(id)).toHaveLength(1);
});
