import { activityStore } from '../../shared/state/activity';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { sessionActions, useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { copyText } from '../../shared/terminals/clipboard';
import { forgetScreens } from '../../shared/terminals/pool';
import { differenceMessages } from './difference-messages';

/** Browsers and chat applications truncate longer URLs. */
export const RUN_MAX = 60_000;

interface ShareStatus {
  readonly message: 'sharedPrint' | 'tooLong' | 'opened' | 'differs' | 'notOpened' | 'playing';
  readonly detail: string;
  /** The run whose link was copied. */
  readonly run?: string;
}

const useStore = activityStore<{ shared: ShareStatus | null }>(() => ({ shared: null }));

// The status is about one world, which a reset, an undo or an import replaces.
useSession.subscribe(({ entering }, before) => {
  const { shared } = useStore.getState();
  if (!entering || before.entering || !shared || shared.message === 'playing') return;
  useStore.setState({ shared: null });
});

/** The result of the last attempt to share or open a run. */
export const useShareStatus = (): ShareStatus | null => useStore((state) => state.shared);

const setStatus = (message: ShareStatus['message'], detail = '', run?: string): void =>
  useStore.setState({ shared: { message, detail, run } });

/** Copies a link that replays the run up to now. */
export async function shareRun(): Promise<void> {
  const { run, print } = await engine().ask('share', null);
  if (run.length > RUN_MAX) {
    setStatus('tooLong');
    return;
  }
  await copyText(`${location.href.replace(/#.*/, '')}#run=${run}`);
  setStatus('sharedPrint', print, run);
}

/** Replays a run from a shared link. */
export async function openSharedRun(run: string): Promise<void> {
  setStatus('playing');
  const { error, print, difference } = await prepareWorld(async () => {
    const answer = await engine().ask('replay', { run });
    if (answer.error === null) forgetScreens();
    return answer;
  });
  const differenceNotice = difference
    ? () => differenceMessages[useSettings.getState().language].notice(difference)
    : null;
  sessionActions.showNotice(differenceNotice);
  const notice = differenceNotice?.();
  // Drop the link from the URL, so that a reload resumes the work instead of replaying.
  if (error === null) history.replaceState(null, '', location.pathname + location.search);
  if (error !== null) setStatus('notOpened', error);
  else if (notice) setStatus('differs', notice);
  else setStatus('opened', print);
}
