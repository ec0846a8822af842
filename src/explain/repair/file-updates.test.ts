import { expect, test } from 'vitest';
import { startWorld } from '../../lab/worlds/worlds';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { saveCommand } from '../work/saves';
import { fileUpdate } from './file-updates';

test.each([
  ['a\nb\nc\n', 'a\nc\n'],
  ['a\nb\nc\n', "a\n    it's \\n & more\nc\n"],
  ['a\nb\n', 'first\na\nb\n'],
  ['a\nb\n', 'a\nb\n\tc\nd\n'],
  ['a\nb\nc\nd\n', 'a\nx\nd\n'],
  ['a\n', 'END\n1\n2\n3\n$x\n'],
])('turns %j into %j', async (present, wanted) => {
  const sandbox = new Sandbox(await startWorld('bare', 1));
  await sandbox.command('node1', saveCommand({ path: '/root/f', content: present }));
  await sandbox.command('node1', fileUpdate('/root/f', present, wanted) ?? '');
  expect((await sandbox.command('node1', 'cat /root/f')).stdout).toBe(wanted);
});
