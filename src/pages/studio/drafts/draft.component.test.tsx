import { expect, test, vi } from 'vitest';
import { beginDraft } from './draft';

vi.mock('../../shared/storage/eviction', () => ({ requestPersistence: async () => {} }));
vi.mock('./draft-store', () => ({ newKey: () => 'a1', draftStore: { put: async (draft: unknown) => draft } }));

test.each([
  ['#labzip=abc', '#draft=a1'],
  ['#manual=instructors/labs&section=locks', '#draft=a1&manual=instructors/labs&section=locks'],
])('a draft that is first stored at %s gets the address %s', async (before, address) => {
  history.replaceState(null, '', before);

  await beginDraft({ 'lab.yaml': 'title: Votes' });

  expect(location.hash).toBe(address);
});
