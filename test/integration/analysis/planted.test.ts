import { expect, test } from 'vitest';
import { everydayIf } from '../../../src/kernel/test-runs';
import { expectNamed } from './planted';

// A rule with its effects, a cause that only the diagnosis finds, and one that only a boot reveals.
for (const id of ['fence-device-banned', 'fence-password', 'config-drift', 'manual-login'])
  test(`the stress test names ${id}, in one finding`, everydayIf(id !== 'fence-password'), async () =>
    expect(await expectNamed(id)).toHaveLength(1),
  );
