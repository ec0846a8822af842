import { useSession } from '../shared/state/session';
import type { TypingRequest } from './article/typing-request';
import { usePage } from './pages';

/** What an entry of the browser's history knows besides its URL. */
interface EntryState {
  /** The lab that the workspace showed. */
  readonly lab?: string | null;
  /** Or else the id of its cluster. */
  readonly cluster?: string;
  /** The link that was being read beside it. */
  readonly reference?: string;
  /** How many entries ago that panel was opened. */
  readonly depth?: number;
  /** An article's first block in sight, and how many pixels of it had been scrolled past. */
  readonly place?: readonly [block: number, offset: number];
  /** Whether the terminal was open beside it. */
  readonly hasTerminal?: boolean;
  /** The question or figure whose cluster was last set up there. */
  readonly situation?: TypingRequest;
}

export const entryState = (): EntryState => history.state ?? {};

export const noteInEntry = (change: EntryState): void => history.replaceState({ ...entryState(), ...change }, '');

/** No fragment, or one that only says which machines to open. */
const ONLY_MACHINES = /^(#(lab|cluster)=[^&]*(&(mode=\w+|student=[^&]*|class|present))*)?$/;

/**
 * Gives each activity an entry in the browser's history, so that Back returns to the one before. A link makes its own entry.
 * One that is made here has no fragment, since a reload resumes the latest activity anyway.
 */
export function keepActivitiesInHistory(): void {
  /** The activity of the current entry. Null until the entry has been followed. */
  let shown: string | null = null;
  const record = () => {
    const { entering, activity, view } = useSession.getState();
    if (entering || usePage.getState().page !== null) return;
    const isOther = shown !== null && shown !== activity;
    shown = activity;
    const lab = view.labId;
    const cluster = view.cluster?.id;
    if (isOther && ONLY_MACHINES.test(location.hash))
      history.pushState({ lab, cluster }, '', location.pathname + location.search);
    else if (entryState().lab !== lab || entryState().cluster !== cluster) noteInEntry({ lab, cluster });
  };
  useSession.subscribe(record);
  for (const type of ['popstate', 'hashchange'])
    addEventListener(type, () => {
      shown = null;
      // Once the other listeners have begun to follow the entry. A paused session wouldn't call it.
      setTimeout(record);
    });
}
