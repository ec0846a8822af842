import { create } from 'zustand';
import { textAt } from '../../authoring/lab-yaml';
import type { Mistake } from '../../text/mistake';
import type { World } from '../../world/world';
import { engine, launchEngine } from '../shared/state/engine';
import { enterFirstWorld } from '../shared/state/entry';
import { usePredictions } from '../shared/state/predictions';
import { remote } from '../shared/state/remote';
import { connectSession, sessionActions } from '../shared/state/session';
import { screenText, syncTerminals } from '../shared/terminals/pool';
import { screens } from '../shared/terminals/screens';
import { onDraftChange, useDraft } from './drafts/draft';
import { showErrorNotice } from './notices';
import type { DraftStatus, Sandbox } from './sandbox/sandbox';
import { startWorker } from './workers';

const DEBOUNCE_MS = 500;

type Task = 'starting' | 'playing';

/** The page's view of the sandbox. */
interface SandboxState {
  readonly status: DraftStatus;
  /** Why the start world could not be built. */
  readonly startError: Mistake | null;
  readonly task: Task | null;
}

const INITIAL_STATE = {
  status: { outdated: false, readable: false },
  startError: null,
  task: null,
} as const;

export const useSandbox = create<SandboxState>()(() => INITIAL_STATE);

const worker = startWorker('sandbox');
export const sandbox = remote<Sandbox>(worker).calls;

/** The engine's count of user actions when the start world was loaded; null if a script has been played since. */
let actionsAtStart: number | null = null;
let tasks: Promise<unknown> = Promise.resolve();

/** Queues a task. Each one first sends the latest files to the sandbox. */
export function enqueue(task: Task | null, work: () => Promise<unknown>): Promise<unknown> {
  tasks = tasks
    .then(async () => {
      useSandbox.setState({ task });
      useSandbox.setState({ startError: null, status: await sandbox.updateDraft(useDraft.getState().files) });
      await work();
    })
    .catch(showErrorNotice)
    .finally(() => useSandbox.setState({ task: null }));
  return tasks;
}

async function begin(script: string | null): Promise<boolean> {
  const startError = await sandbox.begin(script);
  useSandbox.setState(({ status }) => ({
    startError,
    status: { ...status, outdated: status.outdated && !!startError },
  }));
  if (startError) return false;
  actionsAtStart = script === null ? engine().actions : null;
  return true;
}

/** The script to play: the open file if it is a script, or else the solution. */
export const scriptFor = (file: string): string =>
  /^(?:before|solution[\w-]*|wrong\/.+)\.sh$/.test(file) ? file : 'solution.sh';

export const restart = () => enqueue('starting', () => begin(null));

export const play = (script: string) => enqueue('playing', () => begin(script));

/** Replaces the machines by a copy from an exercise. */
export const loadWorld = (world: World) => enqueue('starting', () => sandbox.load(world));

/** Connects the shared terminals and topology to the studio's own engine, which saves nothing. */
export function launchSandbox(): void {
  // The stored screens and predictions belong to the student page, so don't touch them.
  Object.assign(screens, {
    save() {},
    load: () => null,
    labs: () => [],
    clear() {},
    adopt() {},
    allOf: () => ({}),
    add() {},
    isAdded: () => false,
    takeAdded: () => null,
  } satisfies typeof screens);
  usePredictions.persist.setOptions({ name: 'quorate.studio.predictions' });
  usePredictions.setState({ asking: false, marks: [] });
  window.quorate = { screen: screenText };
  launchEngine(undefined, worker);
  syncTerminals();
  connectSession();
  void enterFirstWorld();
  engine().begin();
  let wasHidden = false;
  onDraftChange(DEBOUNCE_MS, (files, isNewDraft) => {
    // The six steps bring their own machines.
    const startsAfresh = isNewDraft || wasHidden;
    wasHidden = useDraft.getState().view !== 'files';
    if (wasHidden) return;

    if (startsAfresh) {
      useSandbox.setState(INITIAL_STATE);
      sessionActions.activateMachine(textAt(files['lab.yaml'], 'machines', 0) ?? 'node1');
      actionsAtStart = engine().actions;
    }
    void enqueue(startsAfresh ? 'starting' : null, async () => {
      // Rebuild the world automatically only if the author hasn't worked in it.
      const shouldRebuild = useSandbox.getState().status.outdated && actionsAtStart === engine().actions;
      if (!startsAfresh && !shouldRebuild) return;
      useSandbox.setState({ task: 'starting' });
      await begin(null);
    });
  });
}
