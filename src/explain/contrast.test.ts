import { expect, test } from 'vitest';
import { lineContrast } from './contrast';
import { lineOn } from './repair/typing';

test('a whole command is not given away', () => {
  const { en } = lineContrast(lineOn('a', 'lvextend -L 2G v/l'), lineOn('a', 'lvextend -L +2G v/l'), undefined, 'a');

  expect(en).toBe('In a copy, the check passed after a change to your `lvextend -L 2G v/l` on a.');
});

test('a long word is not said to replace itself', () => {
  const acls = '/iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:initiator';
  const word = { from: `${acls}1`, to: `${acls}2` };
  const lineWith = (path: string) => lineOn('a', `targetcli ${path} create 0 lun0`);

  expect(lineContrast(lineWith(word.from), lineWith(word.to), word, 'a').en).toContain('after a change to `/iscsi');
});

test.each([
  ['echo lemon | passwd --stdin ann', 'lemon'],
  ['pcs host auth a -u hacluster -p lemon', 'lemon'],
  ['pcs stonith update f password=lemon', 'password=lemon'],
  ['mysql -u ann -plemon', '-plemon'],
])('the right password for %j is withheld', (command, from) => {
  const right = (text: string) => text.replace('lemon', 'orange');

  const text = lineContrast(lineOn('a', command), lineOn('a', right(command)), { from, to: right(from) }, 'a');
  expect(JSON.stringify(text)).not.toContain('orange');
});
