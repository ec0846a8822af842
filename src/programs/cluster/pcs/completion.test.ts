import { expect, test } from 'vitest';
import { pcsSubcommands } from './completion';
import { loadProfile } from './profile/profile';
import { screens } from './usage/screens';

test('the current tools have their own subcommands', async () => {
  const current = await (await loadProfile('current')).help.screens();
  expect(pcsSubcommands(current, ['property'])).toEqual(['defaults', 'describe', 'set', 'unset']);
  expect(pcsSubcommands(screens, ['constraint'])).toContain('rule');
  expect(pcsSubcommands(current, ['constraint'])).not.toContain('rule');
});

test('subcommands follow the words before them', () => {
  expect(pcsSubcommands(screens, [])).toContain('cluster');
  expect(pcsSubcommands(screens, ['resource', 'op'])).toEqual(['add', 'defaults', 'delete', 'remove']);
  expect(pcsSubcommands(screens, ['resource', 'create'])).toBeUndefined();
});
