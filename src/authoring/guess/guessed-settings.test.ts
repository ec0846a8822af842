import { expect, test } from 'vitest';
import { checksum } from '../explicit/checksum';
import { withEarlierSetUp, withGuesses } from './guessed-settings';

const STORAGE = 'nas# targetcli /backstores/block create disk /dev/vdb\n';
const PACKAGES = 'node1# dnf install -y pcs\n';

test.each([
  [STORAGE, STORAGE],
  [PACKAGES, ''],
])('when the steps of a 1.4 draft change twice, its set-up %j becomes %j', (before, kept) => {
  const stored = { before, guessed: { steps: '', nodes: checksum(['node1']), before: checksum(before) } };
  const guessedAgain = (settings: object) => withGuesses(withEarlierSetUp(settings), { before: '' }, []);

  expect(guessedAgain(guessedAgain(stored)).before).toBe(kept);
});
