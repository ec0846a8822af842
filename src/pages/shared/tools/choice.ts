import { useSyncExternalStore } from 'react';
import { versionsText } from '../../../kernel/tool-set';
import type { ToolSetName } from '../../../world/tool-set';
import { getMessages } from '../../messages';
import { engine } from '../state/engine';
import { sessionActions } from '../state/session';
import { choiceListeners, chosenTools } from '../state/tool-choice';
import { toolMessages } from './messages';

function subscribe(listener: () => void): () => void {
  choiceListeners.add(listener);
  return () => choiceListeners.delete(listener);
}

export const useChosenTools = (): ToolSetName => useSyncExternalStore(subscribe, chosenTools) ?? 'course';

/** Gives the open lab or cluster a tool set, or says why it keeps another. */
export async function applyTools(tools: ToolSetName): Promise<void> {
  const kept = await engine().ask('tools.apply', { tools });
  if (kept) sessionActions.showNotice(() => getMessages(toolMessages).kept[kept.because](versionsText(kept.tools)));
}
