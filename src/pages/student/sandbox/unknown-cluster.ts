import { create } from 'zustand';
import { usePage } from '../pages';

/** The name in a `#cluster=` link that led nowhere. */
export const useUnknownCluster = create<string | null>()(() => null);

/** Shows the clusters that exist, with the complaint until the user moves on. */
export function showUnknownCluster(name: string): void {
  history.replaceState(null, '', '#sandbox');
  usePage.setState({ page: 'sandbox' });
  useUnknownCluster.setState(name);
  const stop = usePage.subscribe(() => {
    stop();
    useUnknownCluster.setState(null);
  });
}
