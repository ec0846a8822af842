/** Connects the open draft to its exercise: corrections go into exercise.md, and builds into the other files. */
import { create } from 'zustand';
import type { BuiltLab } from '../../../authoring/build/build-lab';
import { corrected } from '../../../authoring/explicit/correct';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { withStatedNodes } from '../../../authoring/explicit/nodes';
import { stampIn, stampOf } from '../../../authoring/explicit/open-questions';
import { readExplicit } from '../../../authoring/explicit/read';
import { textAt } from '../../../authoring/lab-yaml';
import { withFormatOf } from '../../../authoring/stated-format';
import type { LabFiles } from '../../../lab/format/files';
import { connectNotebook } from '../../shared/notebook/connect';
import { needsConfirmation } from '../../shared/notebook/plan-rows';
import { NotebookSession, type NotebookState } from '../../shared/notebook/session';
import { updateFiles, useDraft } from '../drafts/draft';
import { newLabId } from '../drafts/new-lab';
import { closeErrorNotice, showErrorNotice } from '../notices';
import { isBefore, type StepName } from '../scenario/steps';
import { changesFor, editedFiles } from '../scenario/written-files';
import { withReopenedPlan } from './edited-text';
import { nodeChanges } from './machine-changes';

interface DraftSession {
  /** Null unless the open draft was made from an exercise. */
  readonly session: NotebookSession | null;
  /** The draft keeps a lab that this release would build differently. */
  readonly isBuiltDifferently: boolean;
  readonly step: StepName;
  readonly reached: StepName;
}

const NEW = { isBuiltDifferently: false, step: 'cluster', reached: 'damage' } as const;

export const useDraftSession = create<DraftSession>()(() => ({ ...NEW, session: null }));

export function openExerciseStep(step: StepName): void {
  closeErrorNotice();
  useDraftSession.setState(({ reached }) => ({ step, reached: isBefore(reached, step) ? step : reached }));
}

/** The exercise with which a built draft was opened, until its author changes something. Meanwhile nothing is written. */
let keptText: string | null = null;

/** The text that was opened last, if nothing in it had been guessed yet. */
let pastedText: string | null = null;

const storedText = () => useDraft.getState().files[EXERCISE_FILE];

/** Whether the session's text stands for the draft's exercise. Its guesses may differ from a kept one's. */
export const showsStoredText = ({ text }: NotebookState): boolean => storedText() === text || storedText() === keptText;

/** The exercise is the author's, and no build writes it. */
export const withoutExercise = ({ [EXERCISE_FILE]: _exercise, ...built }: LabFiles): LabFiles => built;

/** False for a draft that was closed between a correction and its build, and for a zip. */
const isBuiltFrom = (text: string, generated: LabFiles): boolean =>
  'lab.yaml' in generated &&
  (generated[EXERCISE_FILE] === text || stampIn(generated['lab.yaml']) === stampOf(readExplicit(text)));

/** A zip doesn't say what was built, so each of its files that differs counts as edited by hand. */
function adoptBuild(built: BuiltLab): void {
  const { files, generated = {} } = useDraft.getState();
  const rebuilt = withFormatOf(files, built.files);
  const [before, after] = [withoutExercise(generated), withoutExercise(rebuilt)];

  const differs = editedFiles(before, after).length + editedFiles(after, before).length > 0;
  useDraftSession.setState({ isBuiltDifferently: keptText !== null && differs });
  if (keptText !== null) return;

  useDraft.setState({ generated: rebuilt });
  updateFiles(changesFor(before, files, after));
}

/** Replaces a kept lab by this release's. */
export function buildAgain(session: NotebookSession): void {
  keptText = null;
  updateFiles({ [EXERCISE_FILE]: session.state.text });
  session.resume();
}

function startSession(text: string): NotebookSession {
  keptText = isBuiltFrom(text, useDraft.getState().generated ?? {}) ? text : null;
  const session = new NotebookSession({
    id: textAt(useDraft.getState().files['lab.yaml'], 'id') ?? newLabId(),
    formerName: useDraft.getState().formerName,
    connect: connectNotebook,
    onError: showErrorNotice,
    onBuilt: adoptBuild,
  });

  session.store.subscribe((now, before) => {
    const isOnlyOpened = keptText !== null && now.earlierTexts.length === 0;
    // If the session shows another text, the author is typing in the file meanwhile.
    if (now.text === before.text || isOnlyOpened || !showsStoredText(before)) return;

    keptText = null;
    updateFiles({ [EXERCISE_FILE]: now.text });
  });
  return session;
}

function openStoredText(session: NotebookSession, confirmed: string): void {
  const text = withReopenedPlan(confirmed, storedText() ?? '');
  if (text !== storedText()) updateFiles({ [EXERCISE_FILE]: text });
  pastedText = readExplicit(text).settings.version ? null : text;
  session.open(text);
}

/** Sentences may speak of nodes that the first reading didn't know, so a text without corrections is read afresh. */
export function stateNodes(session: NotebookSession, nodes: readonly string[]): void {
  const { exercise, earlierTexts } = session.state;
  if (!exercise) return;

  const { settings } = exercise;
  const before = settings.nodes ?? [];
  if (pastedText !== null && earlierTexts.length === 0 && nodes.join() !== before.join())
    session.open(corrected(pastedText, { kind: 'settings', settings: { nodes } }));
  else
    session.correct(...nodeChanges(exercise, before, nodes), {
      kind: 'settings',
      settings: withStatedNodes(settings, nodes),
    });
}

/** Plays what the author has typed into the exercise, in the steps or in *Files*. */
export function readEditedText(session: NotebookSession): void {
  if (showsStoredText(session.state)) return;

  keptText = null;
  openStoredText(session, session.state.text);
}

function isConfirmed(text: string): boolean {
  const exercise = readExplicit(text);
  return exercise.settings.version !== undefined && !needsConfirmation(exercise);
}

export function followDraft(): void {
  useDraft.subscribe(({ generation, generated }, before) => {
    const text = generation > 0 && generated ? storedText() : undefined;
    const { session } = useDraftSession.getState();
    if (generation === before.generation && (text === undefined) === (session === null)) return;

    session?.stop();
    const opened = text === undefined ? null : startSession(text);
    useDraftSession.setState({ ...NEW, session: opened });
    if (!opened || !text) return;

    // Words are saved as they are typed, so the page may have been left before they were read.
    openStoredText(opened, keptText ?? generated?.[EXERCISE_FILE] ?? '');
    if (isConfirmed(opened.state.text)) useDraftSession.setState({ step: 'test', reached: 'handOut' });
  });
}
