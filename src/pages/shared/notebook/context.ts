import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import type { NotebookSession, NotebookState } from './session';

/** What the page around a notebook supplies. */
interface NotebookHost {
  readonly session: NotebookSession;
  /** Opens a terminal on the machines as they are just before this step. */
  readonly openTerminal: (step: number) => void;
  /** For a page that doesn't always show the steps. */
  readonly showSteps?: () => void;
}

export const NotebookContext = createContext<NotebookHost | null>(null);

export function useNotebookHost(): NotebookHost {
  const host = useContext(NotebookContext);
  if (!host) throw new Error('NotebookContext is missing');
  return host;
}

export const useNotebook = <Value>(select: (state: NotebookState) => Value): Value =>
  useStore(useNotebookHost().session.store, select);
