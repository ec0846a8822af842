import { create } from 'zustand';
import type { ExamResult } from '../../../engine/ports';
import type { EngineNotice, RestoredWork, StartAnswer } from '../../../engine/protocol';
import { applyDiff, EMPTY_VIEW, type PublicView, type ViewDiff } from '../../../engine/view';
import type { WorldDefect } from '../../../simulation/saved-world';
import type { TestTile } from '../../../views/tiles/tile-view';
import type { HistoryEntry } from '../../../world/history';
import { getMessages } from '../../messages';
import { afterPaint } from './after-paint';
import { engine, engineStarted, onEngineDeath } from './engine';

/** Maximum number of history entries held in the page. */
const HISTORY_MAX = 2_000;
const BRIEF_NOTICE_MS = 10_000;

/** It is worded each time it is drawn, so that it follows the language. */
type Notice = () => string;

type Exam =
  | { readonly state: 'running'; readonly tiles: readonly TestTile[]; readonly isSettling?: true }
  | { readonly state: 'done'; readonly result: ExamResult }
  | { readonly state: 'failed'; readonly message: string };

export interface Trouble {
  readonly kind: 'broken-world' | 'engine' | 'failure' | 'import';
  readonly message: string;
  readonly detail: string;
  /** Why a file was refused. */
  readonly defect?: WorldDefect | 'inaccessible';
}

/** The item selected in the topology or in a list. */
type Selection =
  | { readonly kind: 'machine'; readonly machine: string }
  | { readonly kind: 'resource'; readonly resource: string }
  | { readonly kind: 'quorum' }
  | { readonly kind: 'legend' }
  | { readonly kind: 'headline' }
  | { readonly kind: 'disk'; readonly disk: string }
  | { readonly kind: 'storage'; readonly part: string; readonly disk?: string }
  | { readonly kind: 'nic'; readonly machine: string; readonly nic: string }
  | null;

export interface Session {
  /** Identifies the lab, drill or cluster in use; see activity.ts. */
  readonly activity: string | null;
  readonly view: PublicView;
  readonly history: readonly HistoryEntry[];
  readonly start: StartAnswer | null;
  readonly exam: Exam | null;
  readonly trouble: Trouble | null;
  readonly selection: Selection;
  /** True until the world that will last is in place. See entry.ts. */
  readonly entering: boolean;
  /** True while that takes long enough for a progress indicator. */
  readonly preparing: boolean;
  /** How far the set-up of an imported lab's machines has come, from 0 to 1. */
  readonly setupProgress?: number;
  /** Shown below the workspace until it is clicked, or its world is left. */
  readonly notice: Notice | null;
  /** Number of changes sent to the engine. The view reports how many of them have been saved. */
  readonly actions: number;
  /** Those that the status line reports on: all but the keys of the last moment. */
  readonly shownActions: number;
  /** Set from opening a lab's file until the world is next replaced. */
  readonly restored: RestoredWork | null;
  /** The machine whose terminal was used last. */
  readonly activeMachine: string;
  /** To be typed on the active machine of a debugged copy, whose terminal may not be open yet. */
  readonly textForCopy?: string;
  /** Machines whose hidden terminals have new output. */
  readonly unseen: ReadonlySet<string>;
}

/** The parts of the session that end with their activity. */
const OF_ACTIVITY = { exam: null, selection: null, notice: null, unseen: new Set<string>() };

export const useSession = create<Session>()(() => ({
  ...OF_ACTIVITY,
  activity: null,
  view: EMPTY_VIEW,
  history: [],
  start: null,
  trouble: null,
  entering: true,
  preparing: true,
  actions: 0,
  shownActions: 0,
  restored: null,
  activeMachine: 'node1',
}));

/** How the page changes the session. The rest of it comes from the engine. */
export const sessionActions = {
  select: (selection: Selection) => useSession.setState({ selection }),
  activateMachine: (activeMachine: string) => useSession.setState({ activeMachine }),
  setUnseen: (unseen: Session['unseen']) => useSession.setState({ unseen }),
  showNotice: (notice: Notice | null) => useSession.setState({ notice }),
  /** For a confirmation, which does no harm if it is missed. */
  showBriefNotice(notice: Notice): void {
    useSession.setState({ notice });
    setTimeout(() => useSession.getState().notice === notice && useSession.setState({ notice: null }), BRIEF_NOTICE_MS);
  },
  showTrouble: (trouble: Trouble | null) => useSession.setState({ trouble }),
  showExam: (exam: Exam | null) => useSession.setState({ exam }),
  showRestored: (restored: RestoredWork | null) => useSession.setState({ restored }),
  queueForCopy: (textForCopy: string | undefined) => useSession.setState({ textForCopy }),
  /** Lets the page be left without the question about unsaved changes. */
  allowLeaving: () => useSession.setState({ actions: 0 }),
  beginEntry: () => useSession.setState({ entering: true }),
  /** The user reads on instead of taking the machines from another tab. */
  postponePreparing: () => useSession.setState({ preparing: false }),
  beginPreparing: () => useSession.setState({ exam: null, preparing: true, setupProgress: undefined }),
};

/** Whether every change on screen has been saved. */
export const isSaved = ({ shownActions, view }: Session): boolean =>
  view.saving.state === 'saved' && view.saving.actions >= shownActions;

/**
 * A command's output appears only once it is saved, usually well within this time. Saying "Saving" at Enter would flicker,
 * and the output would have to wait for that frame.
 */
const KEY_SAVING_MS = 150;

function countAction(isKey: boolean): void {
  const { actions } = engine();
  const show = () => useSession.setState(({ shownActions }) => ({ shownActions: Math.max(shownActions, actions) }));

  useSession.setState({ actions });
  if (isKey) setTimeout(show, KEY_SAVING_MS);
  else show();
}

/** Keeps the session store in sync with the engine for the lifetime of the page. */
export function connectSession(): void {
  engine().listen(receive);
  engine().onAction = countAction;
  engineStarted().then(
    (start) => {
      const trouble: Trouble | null =
        start.outcome === 'broken' ? { kind: 'broken-world', message: start.reason ?? '', detail: '' } : null;
      useSession.setState({ start, trouble });
      // A tab that was opened in the background gets no event for that.
      if (document.hidden) engine().tell({ kind: 'visibility', visible: false });
    },
    (error: Error) => useSession.setState({ trouble: { kind: 'engine', message: error.message, detail: '' } }),
  );
  onEngineDeath((message) => useSession.setState({ trouble: { kind: 'engine', message, detail: '' } }));
  document.addEventListener('visibilitychange', () =>
    engine().tell({ kind: 'visibility', visible: document.visibilityState === 'visible' }),
  );
  window.addEventListener('pagehide', () => engine().tell({ kind: 'visibility', visible: false }));
}

/** View updates that have been received but not yet applied. */
let pendingDiffs: ViewDiff[] = [];

/**
 * Applies the pending view updates. This runs after a paint so that terminal output appears first: rendering all panels
 * takes much longer than a line of text.
 */
function applyPendingDiffs(change: Partial<Session> = {}): void {
  if (change.entering ?? useSession.getState().entering) return;
  let { view, history } = useSession.getState();
  const before = history;
  let news: readonly HistoryEntry[] = [];
  for (const diff of pendingDiffs) {
    view = applyDiff(view, diff);
    const added = diff.history;
    if (!added) continue;
    history = [...(added.restart ? [] : history), ...added.entries].slice(-HISTORY_MAX);
    // What came before a restart happened in a world that has been left.
    news = added.restart ? [] : [...news, ...added.entries];
  }
  announceUnsimulated(news);
  announceLostFiles(news);
  pendingDiffs = [];
  useSession.setState({ ...change, view, ...(history !== before && { history }) });
}

/** Shows the world that an entry has led to. */
export const endEntry = (): void => applyPendingDiffs({ entering: false, preparing: false });

/** The engine's latest view, which during an entry is ahead of the displayed one. */
export const latestView = (): PublicView => pendingDiffs.reduce(applyDiff, useSession.getState().view);

/** Shows the latest of the settings that the simulation has just reported as having no effect. */
function announceUnsimulated(entries: readonly HistoryEntry[]): void {
  const facts = entries.findLast(({ kind }) => kind === 'setting.not-simulated')?.facts;
  if (!facts) return;
  useSession.setState({
    notice: () => getMessages().status.notSimulated(String(facts.what), String(facts.alternative ?? '')),
  });
}

function announceLostFiles(entries: readonly HistoryEntry[]): void {
  const losses = entries.filter(({ kind }) => kind === 'files.lost');
  if (losses.length === 0) return;

  sessionActions.showNotice(() => {
    const { filesLost, repeatChanges } = getMessages().status;
    const sentences = losses.map(({ machine, facts }) =>
      filesLost(machine ?? '', String(facts.path), Number(facts.others)),
    );
    return [...sentences, repeatChanges].join(' ');
  });
}

function receive(notice: EngineNotice): void {
  switch (notice.kind) {
    case 'view':
      pendingDiffs.push(notice.diff);
      if (pendingDiffs.length === 1) afterPaint(applyPendingDiffs);
      break;
    case 'tab':
      useSession.setState({ preparing: notice.state === 'active' });
      break;
    case 'tab.progress':
      if (useSession.getState().view === EMPTY_VIEW)
        useSession.setState({ view: { ...EMPTY_VIEW, ...notice.progress } });
      break;
    case 'world.changing':
      useSession.setState({ restored: null, notice: null });
      break;
    case 'activity':
      useSession.setState({ ...OF_ACTIVITY, activity: notice.id });
      break;
    case 'setup.progress':
      useSession.setState({ setupProgress: notice.done / notice.of });
      break;
    case 'exam.progress': {
      const { exam } = useSession.getState();
      // The test of an activity that has ended runs to its end unseen.
      if (exam?.state === 'running') useSession.setState({ exam: { ...exam, tiles: notice.tiles } });
      break;
    }
    case 'failure':
      useSession.setState({ trouble: { kind: 'failure', message: notice.message, detail: notice.detail } });
      break;
  }
}
