import { useEffect } from 'react';
import { activityStore } from '../../../shared/state/activity';

interface OpenPane {
  readonly id: string | null;
  /** The button that asked for it, and gets the keyboard back. Null if it came by itself. */
  readonly opener: HTMLElement | null;
}

/** One pane is open at a time, so that the terminal keeps most of its rows. */
export const useOpenPane = activityStore<OpenPane>(() => ({ id: null, opener: null }));

export const useIsPaneOpen = (pane: string): boolean => useOpenPane(({ id }) => id === pane);

export const openPane = (id: string, opener: HTMLElement | null = null): void =>
  useOpenPane.setState({ id, opener }, true);

export const closePane = (): void => useOpenPane.setState({ id: null, opener: null });

/** Opens a pane once whenever it becomes due. It can then be closed, and stays so. */
export function useOpensWhen(isDue: boolean, id: string): void {
  useEffect(() => {
    if (isDue) openPane(id);
  }, [isDue, id]);
}
