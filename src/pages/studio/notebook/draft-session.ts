/** Connects the open draft to its notebook: corrections go into exercise.md, and builds into the other files. */
import { create } from 'zustand';
import type { BuiltLab } from '../../../authoring/build/build-lab';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { textAt } from '../../../authoring/lab-yaml';
import { withFormatOf } from '../../../authoring/stated-format';
import type { LabFiles } from '../../../lab/format/files';
import { connectNotebook } from '../../shared/notebook/connect';
import { NotebookSession, type NotebookState } from '../../shared/notebook/session';
import { updateFiles, useDraft } from '../drafts/draft';
import { newLabId } from '../drafts/new-lab';
import { showErrorNotice } from '../notices';
import { showDrawer } from './drawer-state';
import { withReopenedPlan } from './edited-text';
import { changeGoals } from './grading';
import { mergeBuild } from './hand-edits';
import { isBuiltFrom, isSameLab, keptLab } from './kept-lab';

interface DraftSession {
  /** Null unless the open draft was made from an exercise. */
  readonly session: NotebookSession | null;
  /** The draft keeps a lab that this release would build differently. */
  readonly isBuiltDifferently: boolean;
}

export const useDraftSession = create<DraftSession>()(() => ({ session: null, isBuiltDifferently: false }));

/** The exercise with which a built draft was opened, until its author changes something. Meanwhile nothing is written. */
let keptText: string | null = null;

const storedText = () => useDraft.getState().files[EXERCISE_FILE];

/** Whether the notebook's text stands for the draft's exercise. The notebook's guesses may differ from a kept one's. */
export const showsStoredText = ({ text }: NotebookState): boolean => storedText() === text || storedText() === keptText;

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

async function adoptBuild(session: NotebookSession, built: BuiltLab, signal: AbortSignal): Promise<BuiltLab> {
  const generated = await lastGenerated(session, built.files);
  if (signal.aborted) return built;

  const { files } = useDraft.getState();
  const rebuilt = withFormatOf(files, built.files);
  const isBuiltDifferently = keptText !== null && !isSameLab(generated, rebuilt);
  useDraftSession.setState({ isBuiltDifferently });
  if (keptText !== null) return isBuiltDifferently ? keptLab(built, generated) : built;

  const { changes, goals } = mergeBuild(withFormatOf(files, generated), files, rebuilt);
  useDraft.setState({ generated: rebuilt });
  updateFiles(changes);
  changeGoals(session, goals);
  return built;
}

/** Replaces a kept lab by this release's. */
export function buildAgain(): void {
  const { session } = useDraftSession.getState();
  if (!session) return;

  keptText = null;
  updateFiles({ [EXERCISE_FILE]: session.state.text });
  session.resume();
}

function startSession(text: string): NotebookSession {
  keptText = isBuiltFrom(text, useDraft.getState().generated ?? {}) ? text : null;
  const session: NotebookSession = new NotebookSession({
    id: textAt(useDraft.getState().files['lab.yaml'], 'id') ?? newLabId(),
    formerName: useDraft.getState().formerName,
    connect: connectNotebook,
    onError: showErrorNotice,
    onBuilt: (lab, signal) => adoptBuild(session, lab, signal),
  });

  session.store.subscribe((now, before) => {
    const isOnlyOpened = keptText !== null && now.earlierTexts.length === 0;
    // If the notebook shows another text, the author is typing in the file meanwhile.
    if (now.text === before.text || isOnlyOpened || !showsStoredText(before)) return;

    keptText = null;
    updateFiles({ [EXERCISE_FILE]: now.text });
  });
  if (text !== '') session.open(text);
  return session;
}

export function openEditedText(session: NotebookSession): void {
  const text = withReopenedPlan(session.state.text, storedText() ?? '');

  keptText = null;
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
  if (!showsStoredText(session.state)) openEditedText(session);
  else if (session.state.stage === 'done') changeGoals(session, mergeBuild(generated, files, generated).goals);
}

export function followDraft(): void {
  useDraft.subscribe(({ generation, generated }, before) => {
    const text = generation > 0 && generated ? storedText() : undefined;
    const { session } = useDraftSession.getState();
    if (generation === before.generation && (text === undefined) === (session === null)) return;

    session?.stop();
    showDrawer(null);
    useDraftSession.setState({ session: text === undefined ? null : startSession(text), isBuiltDifferently: false });
  });
}
