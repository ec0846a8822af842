import type { Outcome, Visit } from '../../../programs/network/browser/page';
import { showError } from '../../shared/state/actions';
import { activityStore } from '../../shared/state/activity';
import { engine } from '../../shared/state/engine';

/** The state of the browser's single tab. It lives in a store because layout changes unmount the panel. */
interface Tab {
  /** The machine to browse from; null until the user picks one. */
  readonly machine: string | null;
  /** The text in the address bar. */
  readonly address: string;
  readonly history: readonly string[];
  readonly index: number;
  readonly loading: Visit | null;
  readonly outcome: Outcome | null;
  /** Number of completed loads. Used as a React key, so that each load gets a fresh frame. */
  readonly loadCount: number;
}

export const useTab = activityStore<Tab>(() => ({
  machine: null,
  address: '',
  history: [],
  index: -1,
  loading: null,
  outcome: null,
  loadCount: 0,
}));

/** Loads a page. It replaces the history entry at `historyIndex` if that is given, and otherwise adds one. */
export async function navigate(visit: Visit, historyIndex?: number): Promise<void> {
  useTab.setState({ loading: visit, address: visit.url, machine: visit.machine });
  const outcome = await engine().ask('visit', visit).catch(showError);
  const { loading, history, index, loadCount, address } = useTab.getState();
  if (loading !== visit) return;
  if (!outcome) return useTab.setState({ loading: null });
  const { url } = outcome;
  const replaceAt = historyIndex ?? (history[index] === url ? index : null);
  useTab.setState({
    loading: null,
    outcome,
    loadCount: loadCount + 1,
    // Keep any text that the user typed during the load.
    address: address === visit.url ? url : address,
    history: replaceAt === null ? [...history.slice(0, index + 1), url] : history.with(replaceAt, url),
    index: replaceAt ?? index + 1,
  });
}

/**
 * Goes back or forward by an offset, or reloads for 0. The page is always fetched again, and forms are not resubmitted.
 */
export function goInHistory(machine: string, offset: number): void {
  const { history, index } = useTab.getState();
  const url = history[index + offset];
  if (url !== undefined) void navigate({ machine, url }, index + offset);
}

export function stopLoading(): void {
  useTab.setState({ loading: null });
  void engine().ask('visit', null).catch(showError);
}
