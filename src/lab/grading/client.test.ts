import { expect, test } from 'vitest';
import type { ServiceState } from '../../analysis/judge/observe';
import { complaintOf } from './client';

test('a service that answers does not work if it has lost even one file', () => {
  const losing = (lostFiles: number) =>
    complaintOf({ service: { id: 'web' }, problem: null, lostFiles } as ServiceState);
  expect(losing(0)).toBeNull();
  expect(losing(1)?.en).toContain('lost a file');
});
