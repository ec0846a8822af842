/** Connects the open draft to its notebook: corrections go into exercise.md, and builds into the other files. */
import { create } from 'zustand';
import type { BuiltLab } from '../../../authoring/build/build-lab';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { textAt } from '../../../authoring/lab-yaml';
import { withFormatOf } from '../../../authoring/stated-format';
import type { LabFiles } from '../../../lab/format/files';
import { connectNotebook } from '../../shared/notebook/connect';
import { NotebookSession } from '../../shared/notebook/session';
import { updateFiles, useDraft } from '../drafts/draft';
import { newLabId } from '../drafts/new-lab';
import { showErrorNotice } from '../notices';
import { showDrawer } from './drawer-state';
import { withReopenedPlan } from './edited-text';
import { changeGoals } from './grading';
import { mergeBuild } from './hand-edits';

/** Null unless the open draft was made from an exercise. */
export const useDraftSession = create<{ session: NotebookSession | null }>()(() => ({ session: null }));

const storedText = () => useDraft.getState().files[EXERCISE_FILE];

/** A lab from a zip doesn't say what was edited by hand. Building the exercise that came with it shows that. */
async function lastGenerated(session: NotebookSession, rebuilt: LabFiles): Promise<LabFiles> {
  const { generated = {} } = useDraft.getState();
  const text = generated[EXERCISE_FILE];
  if (text === undefined || 'lab.yaml' in generated) return generated;
  if (text === rebuilt[EXERCISE_FILE]) return rebuilt;

  const { calls, end } = connectNotebook();
  const answer = await calls.build(session.subject, text).finally(() => end());
  return 'value' in answer ? answer.value.files : rebuilt;
}

async function adoptBuild(session: NotebookSession, built: BuiltLab, signal: AbortSignal): Promise<void> {
  const generated = await lastGenerated(session, built.files);
  if (signal.aborted) return;

  const { files } = useDraft.getState();
  const rebuilt = withFormatOf(files, built.files);
  const { changes, goals } = mergeBuild(withFormatOf(files, generated), files, rebuilt);
  useDraft.setState({ generated: rebuilt });
  updateFiles(changes);
  changeGoals(session, goals);
}

function startSession(text: string): NotebookSession {
  const session: NotebookSession = new NotebookSession({
    id: textAt(useDraft.getState().files['lab.yaml'], 'id') ?? newLabId(),
    formerName: useDraft.getState().formerName,
    connect: connectNotebook,
    onError: showErrorNotice,
    onBuilt: (lab, signal) => adoptBuild(session, lab, signal),
  });

  session.store.subscribe((now, before) => {
    // Otherwise the author is typing in the file meanwhile.
    if (now.text !== before.text && before.text === storedText()) updateFiles({ [EXERCISE_FILE]: now.text });
  });
  if (text !== '') session.open(text);
  return session;
}

export function openEditedText(session: NotebookSession): void {
  const text = withReopenedPlan(session.state.text, storedText() ?? '');

  updateFiles({ [EXERCISE_FILE]: text });
  session.open(text);
}

/** Shows the notebook, and brings in what was edited in the files. */
export function showNotebook(): void {
  const { session } = useDraftSession.getState();
  const { view, files, generated = {} } = useDraft.getState();
  if (!session || view === 'notebook') return;

  showDrawer(null);
  useDraft.setState({ view: 'notebook' });
  if (storedText() !== session.state.text) openEditedText(session);
  else if (session.state.stage === 'done') changeGoals(session, mergeBuild(generated, files, generated).goals);
}

export function followDraft(): void {
  useDraft.subscribe(({ generation, generated }, before) => {
    const text = generation > 0 && generated ? storedText() : undefined;
    const { session } = useDraftSession.getState();
    if (generation === before.generation && (text === undefined) === (session === null)) return;

    session?.stop();
    showDrawer(null);
    useDraftSession.setState({ session: text === undefined ? null : startSession(text) });
  });
}
