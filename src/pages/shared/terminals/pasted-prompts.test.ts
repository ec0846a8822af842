import { expect, test } from 'vitest';
import { withoutPrompts } from './pasted-prompts';

test.each([
  ['node4# pcs status\r\n\r\nnode4# pcs config\r\n', 'pcs status\n\npcs config\n'],
  ['[root@node1 ~]# pcs resource create vip \\\n  IPaddr2', 'pcs resource create vip \\\n  IPaddr2'],
  ['nodeX# cat <<EOF >a\n# kept\nEOF\nnode1/2/3# date', 'cat <<EOF >a\n# kept\nEOF\ndate'],
  ['[선택]node1# date\nnode1# uptime', 'date\nuptime'],
  ['node1# date\n(optional) [root@node1 ~]# uptime', 'date\nuptime'],
  ['[선택]node2# reboot\nnode1# date', '# [선택]node2# reboot\ndate'],
  ['$ date\n$ uptime', 'date\nuptime'],
])('the prompts of %j are left out', (pasted, typed) => {
  expect(withoutPrompts(pasted, 'node1')).toBe(typed);
});

test('in a block for several machines, the commands for the others do not run', () => {
  const block = 'node1# date\nnode2# mkfs.xfs \\\n/dev/sdb\n\nnode2/3# reboot\nnodeX# uptime';

  expect(withoutPrompts(block, 'node1')).toBe('date\n# node2# mkfs.xfs \\\n# /dev/sdb\n\n# node2/3# reboot\nuptime');
  expect(withoutPrompts(block, 'node3')).toBe('# node1# date\n# node2# mkfs.xfs \\\n# /dev/sdb\n\nreboot\nuptime');
});

test.each([
  '# reboot\r\n',
  'cat <<EOF >notes\nnode1# date\nEOF',
  'echo $# $ x',
  '[ x ] # y',
  '[global]\nnode1# date',
  '',
])('%j stays as it is', (text) => {
  expect(withoutPrompts(text, 'node1')).toBe(text);
});
