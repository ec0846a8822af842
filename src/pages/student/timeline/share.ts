import { create } from 'zustand';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { copyText } from '../../shared/terminals/clipboard';

/** Browsers and messengers cut longer addresses. */
export const RUN_MAX = 60_000;

interface Shared {
  readonly says: 'sharedPrint' | 'tooLong' | 'opened' | 'notOpened' | 'playing';
  readonly about: string;
}

const useStore = create<{ shared: Shared | null }>()(() => ({ shared: null }));

/** What became of the last link. */
export const useShared = (): Shared | null => useStore((state) => state.shared);

const say = (says: Shared['says'], about = ''): void => useStore.setState({ shared: { says, about } });

/** Copies an address that plays the run up to now again. */
export async function shareRun(): Promise<void> {
  const { run, print } = await engine().ask('share', null);
  if (run.length > RUN_MAX) {
    say('tooLong');
    return;
  }
  await copyText(`${location.href.replace(/#.*/, '')}#run=${run}`);
  say('sharedPrint', print);
}

/** Plays the run that the address holds. */
export async function openSharedRun(run: string): Promise<void> {
  say('playing');
  useSession.setState({ preparing: true });
  const { error, print } = await engine().ask('replay', { run });
  useSession.setState({ preparing: false });
  // A reload goes on with the world as it will be then.
  if (error === null) history.replaceState(null, '', location.pathname + location.search);
  if (error === null) say('opened', print);
  else say('notOpened', error);
}
