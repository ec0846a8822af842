import { expect, test, vi } from 'vitest';
import { beginDraft, keepUnsavedChanges, openDraft, updateFiles, useDraft } from './draft';
import { draftStore } from './draft-store';
import { keepUnsaved } from './unsaved';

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

test('a change that is not stored when the page is left is there after the reload', async () => {
  const before = { key: 'a1', files: { 'en.md': 'The shop' }, revision: 1, changed: 0 };
  await openDraft(before);

  vi.spyOn(draftStore, 'put').mockReturnValueOnce(new Promise(() => {}));
  updateFiles({ 'en.md': 'The shop is down' });
  await vi.waitFor(() => expect(draftStore.put).toHaveBeenCalled());
  keepUnsavedChanges();
  expect(useDraft.getState().saving).toBe('saving');

  vi.resetModules();
  const reloaded = await import('./draft');
  await reloaded.openDraft(before);

  expect(reloaded.useDraft.getState()).toMatchObject({ files: { 'en.md': 'The shop is down' }, saving: 'saved' });
});

test.each([
  ["the page's own last write", 1_005, 2],
  ["another tab's earlier write", 900, 1],
  ["another tab's later write", 2_000, 1],
])('after %s at %i, the unsaved changes are written as changes of revision %i', async (_, changed, revision) => {
  vi.resetModules();
  const reloaded = await import('./draft');
  const put = vi.spyOn((await import('./draft-store')).draftStore, 'put');
  keepUnsaved({ draft: { key: 'a1', files: { 'en.md': 'Mine' }, revision: 1 }, writeBegan: 1_000, leftAt: 1_010 });

  await reloaded.openDraft({ key: 'a1', files: { 'en.md': 'Stored' }, revision: 2, changed });

  expect(put).toHaveBeenLastCalledWith(expect.objectContaining({ files: { 'en.md': 'Mine' }, revision }));
});
