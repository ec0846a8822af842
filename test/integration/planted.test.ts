import { expect, test } from 'vitest';
import { expectNamed } from './planted';

// A rule with its effects, a cause that only the diagnosis finds, and one that only a boot reveals.
test.each(['fence-device-banned', 'fence-password', 'config-drift', 'manual-login'])(
  'the stress test names %s, in one finding',
  async (id) => expect(await expectNamed(id)).toHaveLength(1),
);
