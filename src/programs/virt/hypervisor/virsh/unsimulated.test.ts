import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unsimulatedCommand } from './unsimulated';

test('every command that the real virsh lists is known by name', () => {
  const names = readFileSync('test/recordings/migration/files/commands.txt', 'utf8').trim().split(/\s+/);
  expect(names).toContain('find-storage-pool-sources-as');
  expect(names.filter((name) => !unsimulatedCommand(name))).toEqual([]);
});
