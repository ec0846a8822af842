import { useSyncExternalStore } from 'react';

function onHashChange(notify: () => void): () => void {
  addEventListener('hashchange', notify);
  return () => removeEventListener('hashchange', notify);
}

/** The parameters of the URL fragment. */
export const useAddress = (): URLSearchParams =>
  new URLSearchParams(useSyncExternalStore(onHashChange, () => location.hash).slice(1));
