import { expect, test } from 'vitest';
import { checksum } from '../explicit/checksum';
import { withEarlierSetUp, withGuesses } from './guessed-settings';

const before = 'node1# vgcreate vg /dev/sdb\n';

test.each([
  ['1.4', { nodes: checksum(['node1']) }, before],
  ['today', {}, ''],
])('when the steps of a draft of %s change twice, with the guesses %j, its set-up becomes %j', (_, guesses, kept) => {
  const stored = { before, guessed: { steps: '', ...guesses, before: checksum(before) } };
  const guessedAgain = (settings: object) => withGuesses(withEarlierSetUp(settings), { before: '' }, []);

  expect(guessedAgain(guessedAgain(stored)).before).toBe(kept);
});

test('a 1.4 draft keeps a disk that only a sentence names', () => {
  const site = { machines: [{ name: 'oak' }], disks: [{ name: 'sdc', machines: ['oak'] }] };
  const stored = { site, guessed: { steps: '', nodes: checksum(['oak']), site: checksum(site) } };

  expect(withGuesses(withEarlierSetUp(stored), { site: { machines: site.machines } }, []).site).toEqual(site);
});
