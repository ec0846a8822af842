import { expect, test } from 'vitest';
import { lineContrast } from './contrast';
import { lineOn } from './repair/typing';

test('a replaced line is shown beside the one that worked', () => {
  const { en } = lineContrast(lineOn('a', 'lvextend -L 2G v/l'), lineOn('a', 'lvextend -L +2G v/l'), undefined, 'a');

  expect(en).toContain('with `lvextend -L +2G v/l` in place of your `lvextend -L 2G v/l` on a.');
});

test.each([
  ['echo lemon | passwd --stdin ann', 'lemon'],
  ['pcs host auth a -u hacluster -p lemon', 'lemon'],
  ['pcs stonith update f password=lemon', 'password=lemon'],
  ['mysql -u ann -plemon', '-plemon'],
])('the right password for %j is withheld', (command, from) => {
  const right = (text: string) => text.replace('lemon', 'orange');

  for (const word of [{ from, to: right(from) }, undefined])
    expect(JSON.stringify(lineContrast(lineOn('a', command), lineOn('a', right(command)), word, 'a'))).not.toContain(
      'orange',
    );
});
