import { create } from 'zustand';
import type { Outcome, Visit } from '../../../programs/network/browser/page';
import { report } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';

/** The browser's one tab. It outlives its panel, which comes and goes with the layout. */
interface Tab {
  /** Null: none was chosen yet. */
  readonly machine: string | null;
  /** What stands in the address field. */
  readonly address: string;
  readonly history: readonly string[];
  readonly at: number;
  readonly loading: Visit | null;
  readonly outcome: Outcome | null;
  /** How many outcomes there have been. */
  readonly shown: number;
}

export const useTab = create<Tab>()(() => ({
  machine: null,
  address: '',
  history: [],
  at: -1,
  loading: null,
  outcome: null,
  shown: 0,
}));

/** Loads a page: as a new entry of the history, or for the entry `again`. */
export async function go(visit: Visit, again?: number): Promise<void> {
  useTab.setState({ loading: visit, address: visit.url, machine: visit.machine });
  const outcome = await engine().ask('visit', visit).catch(report);
  const { loading, history, at, shown, address } = useTab.getState();
  if (loading !== visit) return;
  if (!outcome) return useTab.setState({ loading: null });
  const { url } = outcome;
  const place = again ?? (history[at] === url ? at : null);
  useTab.setState({
    loading: null,
    outcome,
    shown: shown + 1,
    // What was typed meanwhile stays.
    address: address === visit.url ? url : address,
    history: place === null ? [...history.slice(0, at + 1), url] : history.with(place, url),
    at: place ?? at + 1,
  });
}

/** Back, forward, or with 0 the same page: always asked for anew, and no form is sent twice. */
export function step(machine: string, by: number): void {
  const { history, at } = useTab.getState();
  const url = history[at + by];
  if (url !== undefined) void go({ machine, url }, at + by);
}

export function stop(): void {
  useTab.setState({ loading: null });
  void engine().ask('visit', null).catch(report);
}
