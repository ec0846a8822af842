import { expect, test } from 'vitest';
import { corrected } from '../../../authoring/explicit/correct';
import { readExplicit } from '../../../authoring/explicit/read';
import { Importer } from '../../../authoring/import/importer';
import { asSetup } from './setup-steps';

const COMMANDS = ['mkdir /srv/a', 'cd /srv/a', 'sleep 5', 'echo draft > old', 'mv old new', 'cat /none'];

test('the first steps become the setup, and the others build on it', async () => {
  const importer = new Importer({ id: 'a', find: () => expect.unreachable() });
  const play = (text: string) => importer.play({ file: 'a.md', text });

  const { markdown, results } = await play(COMMANDS.map((command) => `    oak# ${command}\n`).join(''));
  const { settings } = readExplicit(markdown);
  expect(asSetup(settings, results)).toEqual([]);

  const moved = await play(asSetup(settings, results.slice(0, 4)).reduce(corrected, markdown));
  expect(moved.results.map(({ state }) => state).join(' ')).toBe('skipped looked looked skipped changed failed');
});
