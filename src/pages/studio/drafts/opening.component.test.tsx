import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { act, fireEvent, render, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { comparedKey, newScenario, practiceCluster, withTests } from '../../../authoring/scenario/edit';
import { filesOf } from '../../../authoring/scenario/files';
import { NotebookService } from '../../../engine/notebook/service';
import { unpackZip } from '../../../lab/format/pack';
import { followDraft, useDraftSession } from '../exercise/draft-session';
import { requireReadyLab } from '../exercise/readiness';
import ScenarioView from '../scenario/ScenarioView';
import { changeScenario } from '../scenario/step-actions';
import { newSteps } from '../scenario/steps';
import { beginDraft, openDraft, useDraft } from './draft';
import { type Draft, draftStore } from './draft-store';
import { sourceOf } from './exercise';

vi.mock('../../shared/storage/eviction', () => ({ requestPersistence: async () => {} }));
vi.mock('./draft-store', () => ({ newKey: () => 'a1', draftStore: { put: vi.fn(async (draft: unknown) => draft) } }));
vi.mock('../../shared/notebook/connect', () => ({
  connectNotebook: () => ({ calls: new NotebookService(), end() {} }),
}));
// The cache of worlds finds its folder only in Node's environment.
vi.mock('../../../../tools/world-cache/install', () => ({ store: undefined }));
// The recordings of the scenario below are empty, as if this release judged its lines differently.
vi.mock('../sandbox-client', () => ({ sandbox: { replayParts: async () => ({ damage: [], repair: [] }) } }));
vi.mock('../scenario/RecordStep', () => ({ RecordStep: () => null }));
vi.mock('../scenario/TicketStep', () => ({ TicketStep: () => <p>ticket</p> }));

followDraft();

function readJson(path: string) {
  const bytes = readFileSync(path);
  return JSON.parse((path.endsWith('.br') ? brotliDecompressSync(bytes) : bytes).toString());
}

/** The specimens that each release's handed.json lists as drafts. */
const SPECIMENS = globSync('test/released/*/handed.json').flatMap((list) =>
  (readJson(list) as { kind: string; name: string; storage: string }[])
    .filter(({ kind }) => kind === 'draft')
    .map(({ name, storage }) => ({ name: `${basename(dirname(list))} ${name}`, path: join(dirname(list), storage) })),
);

const DRAFTS = SPECIMENS.flatMap(({ name, path }) =>
  (readJson(path).drafts as Draft[]).map((draft) => ({ name, draft })),
);
const NOTEBOOK = DRAFTS.find(({ name }) => name === '1.2.0 notebook')!.draft;

const session = () => useDraftSession.getState().session;
const built = () => vi.waitUntil(() => !session() || session()?.state.stage === 'done', 100_000);

async function open(draft: Draft): Promise<void> {
  vi.mocked(draftStore.put).mockClear();
  await openDraft(draft);
  await built();
}

test.each(DRAFTS)('opening $name changes nothing', { timeout: 120_000 }, async ({ draft }) => {
  await open(draft);

  expect(requireReadyLab()).toBe(true);
  expect(useDraft.getState().files).toEqual(draft.files);
  expect(draftStore.put).not.toHaveBeenCalled();
});

const goalList = () => within(screen.getByRole('list', { name: 'Goals' }));

test('a notebook opens in the steps with its goals, and no step changes it', { timeout: 120_000 }, async () => {
  await open(NOTEBOOK);
  render(<ScenarioView />);
  expect(goalList().getByRole('checkbox', { name: 'The board says that we are closed.' })).toBeTruthy();

  fireEvent.click(screen.getAllByRole('button', { name: '3. useradd editor' })[0]!);
  expect(document.activeElement).toBe(screen.getByRole('group', { name: 'Step 3' }));

  for (const name of ['Choose a cluster', 'Set it up', 'Build it', 'Write the ticket', 'Choose the test'])
    fireEvent.click(screen.getByRole('button', { name }));

  expect(useDraft.getState().files).toEqual(NOTEBOOK.files);
  expect(draftStore.put).not.toHaveBeenCalled();
});

test('an unconfirmed exercise opens unchanged, and waits for its plan', { timeout: 120_000 }, async () => {
  const paths = globSync('test/released/1.2.0/unconfirmed/*.*');
  const files = Object.fromEntries(paths.map((path) => [basename(path), readFileSync(path, 'utf8')]));
  await open({ ...NOTEBOOK, files, generated: files });

  expect(useDraftSession.getState().step).toBe('cluster');
  expect(requireReadyLab()).toBe(false);
  expect(useDraft.getState().files).toEqual(files);
  expect(draftStore.put).not.toHaveBeenCalled();
});

test('an import that was stopped starts again with the same text', { timeout: 120_000 }, async () => {
  await openDraft({ ...NOTEBOOK, files: { 'exercise.md': '# A folder\n\nweb1# mkdir /srv/a\n' }, generated: {} });
  session()?.stop();
  render(<ScenarioView />);

  await act(async () => fireEvent.click(screen.getByRole('button', { name: 'Import' })));
  expect(session()?.state.stage).not.toBe('stopped');
  session()?.stop();
});

test('a pasted exercise waits for its nodes, and is read again with them', { timeout: 120_000 }, async () => {
  const text = '# A group\n\noak# mkdir /srv/a\n\nOn elm:\n\n```sh\ngroupadd staff\n```\n';
  await open({ ...NOTEBOOK, files: { 'exercise.md': text }, generated: {} });
  render(<ScenarioView />);
  const next = screen.getByRole<HTMLButtonElement>('button', { name: 'Next: Set it up' });
  expect(next.disabled).toBe(true);

  fireEvent.change(screen.getByLabelText('Which machines are the nodes?'), { target: { value: 'oak, elm' } });
  await act(async () => fireEvent.click(screen.getByRole('button', { name: 'Confirm the machines' })));
  await act(built);

  expect(next.disabled).toBe(false);
  expect(useDraft.getState().files['solution.sh']).toBe('oak# mkdir /srv/a\nelm# groupadd staff\n');
});

test('words that were typed, and left without Apply, open the plan again', { timeout: 120_000 }, async () => {
  const typed = `${NOTEBOOK.files['exercise.md']}\nAlso give the editors a group.\n`;
  await open({ ...NOTEBOOK, files: { ...NOTEBOOK.files, 'exercise.md': typed } });

  expect(session()?.state.exercise?.settings.unconfirmed).toBe(true);
  expect(requireReadyLab()).toBe(false);
});

test('the zip of a notebook opens with its files unchanged', { timeout: 120_000 }, async () => {
  const files = unpackZip(readFileSync('test/released/1.2.0/notebook.zip'));
  await beginDraft(files, sourceOf(files));
  await built();

  expect(useDraft.getState()).toMatchObject({ view: 'steps', files });
  expect(Object.keys(useDraft.getState().files)).toHaveLength(Object.keys(files).length);
});

test('a notebook shows the lab that it kept, until its author has it built again', { timeout: 120_000 }, async () => {
  const files = {
    ...NOTEBOOK.files,
    'lab.yaml': NOTEBOOK.files['lab.yaml']!.replace('text: The board says that we are closed.', 'text: As it was.'),
  };
  await open({ ...NOTEBOOK, files, generated: files });
  render(<ScenarioView />);
  expect(goalList().getByText('As it was.')).toBeTruthy();
  expect(useDraft.getState().files).toEqual(files);

  fireEvent.click(screen.getByRole('button', { name: 'Build it again now' }));
  await act(built);
  expect(useDraft.getState().files['lab.yaml']).not.toContain('As it was.');
  expect(goalList().getByRole('checkbox', { name: 'The board says that we are closed.' })).toBeTruthy();
});

test('a file that was edited by hand is kept and named after a correction', { timeout: 120_000 }, async () => {
  const edited = `${NOTEBOOK.files['lab.yaml']}duration: 5\n`;
  await open({ ...NOTEBOOK, files: { ...NOTEBOOK.files, 'lab.yaml': edited } });
  render(<ScenarioView />);

  fireEvent.click(goalList().getAllByRole('checkbox')[0]!);
  await act(built);
  expect(useDraft.getState().files['lab.yaml']).toBe(edited);
  expect(screen.getByText(/Edited by hand.*lab\.yaml/)).toBeTruthy();
});

test('a correction is built, also if the draft was closed before that', { timeout: 120_000 }, async () => {
  await open(NOTEBOOK);
  session()?.correct({ kind: 'settings', settings: { goals: { 'file-srv-board': { text: 'Reworded.' } } } });
  const closed = { ...NOTEBOOK, files: useDraft.getState().files };
  await built();
  expect(useDraft.getState().files['lab.yaml']).toContain('Reworded.');

  await open(closed);
  expect(useDraft.getState().files['lab.yaml']).toContain('Reworded.');
});

test('a scenario keeps the files that an earlier release wrote, until its author changes it', async () => {
  const scenario = withTests({ ...newScenario('shop', practiceCluster('pair')), repair: 'node1# true\n' }, []);
  const files = { ...filesOf(scenario), 'lab.yaml': 'id: shop\nformat: 13\n' };
  const compared = { key: comparedKey(scenario), comparison: { rows: [] } as never };
  const steps = {
    ...newSteps('shop'),
    step: 'ticket',
    reached: 'handOut',
    scenario,
    compared,
    written: files,
  } as const;
  await open({ key: 'shop', files, steps, revision: 1, changed: 0 });

  const { container } = render(<ScenarioView />);
  await screen.findByText('ticket');
  await vi.waitUntil(() => container.querySelector('[aria-busy=false]'));
  await act(async () => {});
  expect(useDraft.getState().files).toEqual(files);
  expect(draftStore.put).not.toHaveBeenCalled();

  act(() => changeScenario((before) => ({ ...before, tickets: { en: { title: 'Down', text: 'Help.' } } })));
  expect(useDraft.getState().files['lab.yaml']).toContain('title: Down');
});
