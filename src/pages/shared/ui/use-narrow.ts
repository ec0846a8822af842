import { useSyncExternalStore } from 'react';

const narrow = matchMedia('(max-width: 899px)');

function subscribe(changed: () => void): () => void {
  narrow.addEventListener('change', changed);
  return () => narrow.removeEventListener('change', changed);
}

/** Whether the window is too narrow for panels side by side. */
export const useNarrow = (): boolean => useSyncExternalStore(subscribe, () => narrow.matches);
