import { partsIn } from '../../../engine/steps/whereabouts';
import type { Part } from '../../../lab/steps/outline';
import { useSession } from '../../shared/state/session';

/** All parts of the lab that `part` belongs to, in their order. */
export function useParts({ of }: Part): Part[] {
  const labs = useSession(({ view }) => view.labs);
  return partsIn(labs, of);
}
