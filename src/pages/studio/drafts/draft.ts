import { create } from 'zustand';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import type { LabFiles } from '../../../lab/format/files';
import { getMessages } from '../../messages';
import { manualLink, placeIn } from '../../shared/manual/address';
import { requestPersistence } from '../../shared/storage/eviction';
import { studioMessages } from '../messages';
import { showNotice } from '../notices';
import { type Draft, draftStore, newKey } from './draft-store';
import { keepUnsaved, takeUnsaved } from './unsaved';

interface OpenDraft {
  /** Increases each time a draft is opened; 0 if none is open. */
  readonly generation: number;
  readonly files: LabFiles;
  readonly generated?: Draft['generated'];
  readonly steps?: Draft['steps'];
  /** The name under which its exercise was dropped on the page. */
  readonly formerName?: string;
  readonly view: 'steps' | 'files';
  /** The file in the editor. Setting a value with a line moves the cursor there. */
  readonly shown: { readonly file: string; readonly line?: number; readonly column?: number };
  readonly saving: 'saved' | 'saving' | 'failed';
}

const INITIAL_FILE = { file: 'lab.yaml' };

export const useDraft = create<OpenDraft>()(() => ({
  generation: 0,
  files: {},
  view: 'files',
  shown: INITIAL_FILE,
  saving: 'saved',
}));

let generations = 0;
/** The stored version of the open draft. */
let stored: Omit<Draft, 'changed'> = { key: '', files: {}, revision: 0 };
let writing = Promise.resolve();
/** When the latest write began, in Unix ms. */
let writeBegan = 0;

/** Saves immediately. Changes made during a write are combined into the next one. */
function save(): Promise<void> {
  useDraft.setState({ saving: 'saving' });
  writing = writing.then(write).catch(() => useDraft.setState({ saving: 'failed' }));
  return writing;
}

/** Puts the key in the URL, so that a reload reopens this draft. An open manual stays open. */
function showInAddress(key: string): void {
  const draft = `#draft=${key}`;
  const place = placeIn(location.hash);
  const address = place ? manualLink(place, draft) : draft;

  if (location.hash !== address) history.replaceState(null, '', address);
}

async function write(): Promise<void> {
  const { files, generated, steps } = useDraft.getState();
  const { key } = stored;
  if (files !== stored.files || steps !== stored.steps) {
    writeBegan = Date.now();
    stored = await draftStore.put({ ...stored, files, generated, steps });
  }
  if (stored.key !== key) showNotice(getMessages(studioMessages).editConflict);
  showInAddress(stored.key);

  const latest = useDraft.getState();
  if (files !== latest.files || steps !== latest.steps) return;

  useDraft.setState({ saving: 'saved' });
  // A page that comes back from the browser's cache goes on writing, and so outdates what it had kept.
  takeUnsaved(key);
}

/** Resolves to true if the draft is saved or the author agrees to discard it. */
async function mayLeave(): Promise<boolean> {
  if (useDraft.getState().saving !== 'saved') await save();
  return useDraft.getState().saving !== 'failed' || confirm(getMessages(studioMessages).leaveUnsaved);
}

async function open(saved: typeof stored, files: LabFiles, formerName?: string): Promise<void> {
  void requestPersistence();
  if (!(await mayLeave())) return;
  stored = saved;
  showNotice('');
  const { generated, steps } = saved;
  const view = steps || (generated && EXERCISE_FILE in files) ? 'steps' : 'files';
  useDraft.setState({ generation: ++generations, files, generated, steps, formerName, view, shown: INITIAL_FILE });
  await save();
}

export function openDraft(draft: Draft): Promise<void> {
  const unsaved = takeUnsaved(draft.key);
  if (!unsaved) return open(draft, draft.files);

  // The write that was under way may have landed. Any other is another tab's, and the conflict then keeps both versions.
  const { draft: kept, writeBegan: from, leftAt } = unsaved;
  const hasLanded = draft.revision === kept.revision + 1 && draft.changed >= from && draft.changed <= leftAt;

  return open({ ...kept, files: {}, revision: hasLanded ? draft.revision : kept.revision }, kept.files);
}

/** Call when the page is left. */
export function keepUnsavedChanges(): void {
  const { files, generated, steps, saving } = useDraft.getState();
  if (saving === 'saved') return;

  keepUnsaved({ draft: { ...stored, files, generated, steps }, writeBegan, leftAt: Date.now() });
}

/** Opens the files as a new draft, so that an import never overwrites anything. */
export function beginDraft(files: LabFiles, generated?: LabFiles, formerName?: string): Promise<void> {
  return open({ key: newKey(), files: {}, generated, revision: 0 }, files, formerName);
}

export function beginScenario(steps: Draft['steps'], files: LabFiles = {}): Promise<void> {
  return open({ key: newKey(), files: {}, steps, revision: 0 }, files);
}

export function updateSteps(steps: Draft['steps']): void {
  useDraft.setState({ steps });
  void save();
}

export async function closeDraft(): Promise<void> {
  if (!(await mayLeave())) return;
  showNotice('');
  history.replaceState(null, '', location.pathname);
  useDraft.setState({ generation: 0, saving: 'saved' });
}

/** Sets file contents by name. Null deletes a file. */
export function updateFiles(changes: Readonly<Record<string, string | null>>): void {
  const all = Object.entries({ ...useDraft.getState().files, ...changes });
  useDraft.setState({
    files: Object.fromEntries(all.flatMap(([name, text]) => (text === null ? [] : [[name, text]]))),
  });
  void save();
}

export const showFile = ({ file, line, column }: OpenDraft['shown']): void =>
  useDraft.setState({ view: 'files', shown: { file, line, column } });

/** Calls `listener` after a pause in editing or a change of view, or immediately when another draft is opened. */
export function onDraftChange(millis: number, listener: (files: LabFiles, isNewDraft: boolean) => void): void {
  let timer: number | undefined;
  useDraft.subscribe(({ files, generation, view }, before) => {
    if (files === before.files && generation === before.generation && view === before.view) return;
    clearTimeout(timer);
    if (generation === before.generation) timer = window.setTimeout(listener, millis, files, false);
    else if (generation > 0) listener(files, true);
  });
}
