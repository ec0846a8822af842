import { act, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { NotebookService } from '../../../engine/notebook/service';
import { beginDraft, useDraft } from '../drafts/draft';
import { useNotice } from '../notices';
import ScenarioView from '../scenario/ScenarioView';
import { followDraft, useDraftSession } from './draft-session';
import { requireReadyLab } from './readiness';

vi.mock('../../shared/storage/eviction', () => ({ requestPersistence: async () => {} }));
vi.mock('../drafts/draft-store', () => ({ newKey: () => 'a1', draftStore: { put: async (draft: unknown) => draft } }));
vi.mock('../../shared/notebook/connect', () => ({
  connectNotebook: () => ({ calls: new NotebookService(), end() {} }),
}));
// The cache of worlds finds its folder only in Node's environment.
vi.mock('../../../../tools/world-cache/install', () => ({ store: undefined }));
vi.mock('../sandbox-client', () => ({}));
vi.mock('../scenario/RecordStep', () => ({}));
vi.setConfig({ testTimeout: 120_000 });

followDraft();

const session = () => useDraftSession.getState().session!;
const step = () => useDraftSession.getState().step;
const storedText = () => useDraft.getState().files['exercise.md'];
const built = () => act(() => vi.waitUntil(() => session().state.stage === 'done', 100_000));
const button = (name: string) => screen.getByRole<HTMLButtonElement>('button', { name });
const click = (name: string) => act(async () => fireEvent.click(button(name)));
const type = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });

afterEach(() => session().stop());

async function begin(): Promise<void> {
  await beginDraft({ 'exercise.md': '---\nquorate:\n  nodes: [oak]\n---\n# A folder\n\noak# mkdir /srv/a\n' }, {});
  await built();
  render(<ScenarioView />);
}

test('a failed line of the setup is shown beside it, and holds the lab back until it is corrected', async () => {
  await begin();
  await click('Next: Set it up');
  type(screen.getByRole('textbox'), 'oak# mkdir /srv/b\noak# rmdir /srv/c\n');
  await click('Apply');
  await built();

  const alert = () => within(screen.getByRole('region', { name: 'Setup before the first step' })).getByRole('alert');
  expect(alert().textContent).toMatch(/^oak# rmdir \/srv\/c: exit status 1: .*No such file.*left out/);
  expect(screen.queryByText('No step failed.')).toBeNull();
  expect(button('Next: Build it').disabled).toBe(true);
  expect(requireReadyLab()).toBe(false);
  expect(useNotice.getState().text).toContain('In Set it up');

  type(screen.getByRole('textbox'), 'oak# mkdir /srv/b\n');
  await click('Apply');
  await built();
  expect(alert().textContent).toBe('');
  expect(button('Next: Build it').disabled).toBe(false);
});

test('leaving a step applies its disks and its setup', async () => {
  await begin();
  await click('Add a disk');
  await click('Next: Set it up');
  await built();
  expect(storedText()).toContain('disks:');

  type(screen.getByRole('textbox'), 'oak# mkdir /srv/b\n');
  await click('Next: Build it');
  expect(storedText()).toContain('oak# mkdir /srv/b');
  expect(step()).toBe('repair');
});

test.each([
  ['a table that can’t be read', () => screen.getAllByDisplayValue('oak')[1]!, 'no name!'],
  ['nodes that aren’t confirmed', () => screen.getByLabelText('Which machines are the nodes?'), 'oak, elm'],
])('%s keeps its step open', async (_, field, value) => {
  await begin();
  const [edited, before] = [field(), storedText()];
  type(edited, value);
  await click('Next: Set it up');
  expect([step(), storedText()]).toEqual(['cluster', before]);
  expect(useNotice.getState().text).toContain('isn’t applied yet');

  type(edited, 'oak');
  await click('Next: Set it up');
  expect([step(), useNotice.getState().text]).toEqual(['damage', '']);
});

test('a step that is being written keeps the plan open until it is cancelled', async () => {
  await begin();
  await click('Next: Set it up');
  await click('Next: Build it');
  fireEvent.click(screen.getAllByRole('button', { name: 'Add a step' })[0]!);
  type(screen.getByRole('textbox', { name: 'Commands' }), 'mkdir /srv/b');
  await click('Set it up');
  expect(step()).toBe('repair');

  await click('Cancel');
  await click('Set it up');
  expect(step()).toBe('damage');
});

test('a change that was given up for the guess isn’t applied', async () => {
  await begin();
  await click('Add a disk');
  await click('Infer from the text again');
  await click('Next: Set it up');
  expect(storedText()).not.toContain('disks:');
});
