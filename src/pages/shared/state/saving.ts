import { create } from 'zustand';
import { EMPTY_VIEW, type SavingView } from '../../../engine/view';
import { engine } from './engine';
import { useSession } from './session';

/** Ahead of the session's view, which is applied only after the prompt has been painted. */
let saving: SavingView = EMPTY_VIEW.saving;

/** Whether this tab has the work. Only one tab at a time can. */
export const useTab = create<'active' | 'waiting' | 'handed-over'>()(() => 'active');

export function followSaving(): void {
  engine().listen((notice) => {
    if (notice.kind === 'saving') saving = notice.saving;
    if (notice.kind === 'tab') useTab.setState(notice.state, true);
  });
}

/** The changed texts in open editors; see `SavingView`. */
export const editorTexts = (): SavingView['editors'] => saving.editors;

/** Whether the user has done something that isn't stored yet. */
export function hasUnsavedInput(): boolean {
  const { actions } = useSession.getState();
  return useTab.getState() === 'active' && actions > 0 && (saving.state !== 'saved' || saving.actions < actions);
}

export const wouldLoseWork = (): boolean => hasUnsavedInput() || saving.editors?.includes(null) === true;
