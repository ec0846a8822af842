/** The way back to a learner's own sandbox, which waits among the undo steps once a chapter has replaced it. */
import { useEffect, useState } from 'react';
import { create } from 'zustand';
import { getMessages } from '../../messages';
import { mayLeaveMachines, showError } from '../../shared/state/actions';
import { browserStorage } from '../../shared/state/browser-storage';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { sessionActions, useSession } from '../../shared/state/session';
import { articleMessages } from './messages';

const KEY = 'quorate.own-sandbox';

/** Stands in where nothing can be stored. */
const useUnstoredMark = create<string | null>()(() => null);

const ownMark = (): string | null => browserStorage.read(KEY) ?? useUnstoredMark.getState();

/** Whether it can be brought back. Its undo step may have been taken, or pushed out by later ones. */
export function useHasOwnSandbox(isOpen: boolean): boolean {
  const undoSteps = useSession(({ view }) => view.undo?.count ?? 0);
  const unstored = useUnstoredMark();
  const mark = browserStorage.read(KEY) ?? unstored;
  const [waiting, setWaiting] = useState<readonly string[]>([]);

  useEffect(() => {
    if (isOpen && mark !== null && undoSteps > 0) engine().ask('sandbox.replaced', null).then(setWaiting, showError);
  }, [isOpen, mark, undoSteps]);

  return isOpen && mark !== null && undoSteps > 0 && waiting.includes(mark);
}

/** Call it right after the replacement. */
export async function rememberOwnSandbox(): Promise<void> {
  const mark = (await engine().ask('sandbox.replaced', null)).at(-1);
  if (mark === undefined) return;

  browserStorage.write(KEY, mark);
  useUnstoredMark.setState(mark, true);
}

/** The sandbox with this mark is open again. */
export function forgetOwnSandbox(mark: string): void {
  if (mark !== ownMark()) return;

  browserStorage.remove(KEY);
  useUnstoredMark.setState(null, true);
}

/** Resolves to whether it is back. */
export async function bringBackOwnSandbox(): Promise<boolean> {
  const t = getMessages(articleMessages);
  const mark = ownMark();
  if (mark === null || !mayLeaveMachines()) return false;

  const isBack = await prepareWorld(() => engine().ask('sandbox.bringBack', { mark }));
  forgetOwnSandbox(mark);
  sessionActions.showNotice(isBack ? t.ownIsBack : t.ownIsGone);
  return isBack;
}
