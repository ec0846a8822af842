import { create } from 'zustand';
import type { LabFiles } from '../../../lab/format/files';
import { getMessages } from '../../messages';
import { studioMessages } from '../messages';
import { say } from '../notices';
import { type Draft, newKey, shelf } from './shelf';

interface OpenDraft {
  /** Counts the drafts that were opened; 0: none is. */
  readonly opening: number;
  readonly files: LabFiles;
  /** What the editor shows; a new value with a line takes the cursor there. */
  readonly shown: { readonly file: string; readonly line?: number; readonly column?: number };
  readonly saving: 'saved' | 'saving' | 'failed';
}

const FIRST = { file: 'lab.yaml' };

export const useDraft = create<OpenDraft>()(() => ({ opening: 0, files: {}, shown: FIRST, saving: 'saved' }));

let openings = 0;
/** What the shelf has of the open draft. */
let kept: Omit<Draft, 'changed'> = { key: '', files: {}, revision: 0 };
let writing = Promise.resolve();

/** Every change is written at once; those that come meanwhile go together. */
function save(): Promise<void> {
  useDraft.setState({ saving: 'saving' });
  writing = writing.then(write).catch(() => useDraft.setState({ saving: 'failed' }));
  return writing;
}

async function write(): Promise<void> {
  const { files } = useDraft.getState();
  const { key } = kept;
  if (files !== kept.files) kept = await shelf.put({ ...kept, files });
  if (kept.key !== key) say(getMessages(studioMessages).parted);
  // So that a reload comes back to it.
  if (location.hash !== `#draft=${kept.key}`) history.replaceState(null, '', `#draft=${kept.key}`);
  if (files === useDraft.getState().files) useDraft.setState({ saving: 'saved' });
}

/** Whether the open draft is safe, or its author gives it up. */
async function mayLeave(): Promise<boolean> {
  if (useDraft.getState().saving !== 'saved') await save();
  return useDraft.getState().saving !== 'failed' || confirm(getMessages(studioMessages).leaveUnsaved);
}

async function open(former: typeof kept, files: LabFiles): Promise<void> {
  if (!(await mayLeave())) return;
  kept = former;
  say('');
  useDraft.setState({ opening: ++openings, files, shown: FIRST });
  await save();
}

export const openDraft = (draft: Draft): Promise<void> => open(draft, draft.files);

/** Whatever comes in is a draft of its own: nothing is written over. */
export function beginDraft(files: LabFiles): Promise<void> {
  void navigator.storage?.persist?.();
  return open({ key: newKey(), files: {}, revision: 0 }, files);
}

export async function closeDraft(): Promise<void> {
  if (!(await mayLeave())) return;
  say('');
  history.replaceState(null, '', location.pathname);
  useDraft.setState({ opening: 0, saving: 'saved' });
}

/** New contents by name; null removes a file. */
export function change(changes: Readonly<Record<string, string | null>>): void {
  const all = Object.entries({ ...useDraft.getState().files, ...changes });
  useDraft.setState({
    files: Object.fromEntries(all.flatMap(([name, text]) => (text === null ? [] : [[name, text]]))),
  });
  void save();
}

export const show = ({ file, line, column }: OpenDraft['shown']): void =>
  useDraft.setState({ shown: { file, line, column } });

/** Calls `act` when the author pauses, and at once for another draft. */
export function afterEdits(millis: number, act: (files: LabFiles, another: boolean) => void): void {
  let timer: number | undefined;
  useDraft.subscribe(({ files, opening }, before) => {
    if (files === before.files && opening === before.opening) return;
    clearTimeout(timer);
    if (opening === before.opening) timer = window.setTimeout(act, millis, files, false);
    else if (opening > 0) act(files, true);
  });
}
