import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { showWorkspace } from '../pages';
import type { Ticket } from './units';

/** Returns to the unit's unfinished drill, or else draws a new one. */
export async function openTicket({ causes, latest }: Ticket): Promise<void> {
  const isKept = useSession.getState().view.labs.some(({ id }) => id === latest?.lab);
  if (latest?.outcome === 'open' && isKept) {
    showWorkspace();
    await act.openLab(latest.lab);
  } else await (await import('../drills/open-drill')).openDrillAmong(causes, 'beginner');
}
