import { create } from 'zustand';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { copyText } from '../../shared/terminals/clipboard';

/** Browsers and chat applications truncate longer URLs. */
export const RUN_MAX = 60_000;

interface ShareStatus {
  readonly message: 'sharedPrint' | 'tooLong' | 'opened' | 'notOpened' | 'playing';
  readonly detail: string;
}

const useStore = create<{ shared: ShareStatus | null }>()(() => ({ shared: null }));

/** The result of the last attempt to share or open a run. */
export const useShareStatus = (): ShareStatus | null => useStore((state) => state.shared);

const setStatus = (message: ShareStatus['message'], detail = ''): void =>
  useStore.setState({ shared: { message, detail } });

/** Copies a link that replays the run up to now. */
export async function shareRun(): Promise<void> {
  const { run, print } = await engine().ask('share', null);
  if (run.length > RUN_MAX) {
    setStatus('tooLong');
    return;
  }
  await copyText(`${location.href.replace(/#.*/, '')}#run=${run}`);
  setStatus('sharedPrint', print);
}

/** Replays a run from a shared link. */
export async function openSharedRun(run: string): Promise<void> {
  setStatus('playing');
  useSession.setState({ preparing: true });
  const { error, print } = await engine().ask('replay', { run });
  useSession.setState({ preparing: false });
  // Drop the link from the URL, so that a reload resumes the work instead of replaying.
  if (error === null) history.replaceState(null, '', location.pathname + location.search);
  if (error === null) setStatus('opened', print);
  else setStatus('notOpened', error);
}
