import { useEffect, useState } from 'react';
import { SHOP_LAB } from '../../../course/shop';
import type { Mark } from '../../../engine/persistence/marks';
import { EMPTY_VIEW } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { useSession } from '../../shared/state/session';
import { seemsNew } from '../arrival';

async function readStoredMark(): Promise<Mark | null> {
  const { indexedDbStore } = await import('../../../engine/persistence/stores');
  return entryOf((await indexedDbStore().read('marks')) ?? {}, SHOP_LAB) ?? null;
}

/**
 * The mark of the learner's shop: null if there is none, and undefined until that is known. The engine reports marks only
 * once it has loaded the simulator, so until then it is read from storage.
 */
export function useShopMark(): Mark | null | undefined {
  const hasEngine = useSession(({ view }) => view !== EMPTY_VIEW);
  const reported = useSession(({ view }) => entryOf(view.marks, SHOP_LAB));
  const [stored, setStored] = useState<Mark | null | undefined>(seemsNew ? null : undefined);

  useEffect(() => {
    // The engine reports it if storage is unavailable.
    if (!seemsNew) readStoredMark().then(setStored, () => setStored(null));
  }, []);

  return hasEngine ? (reported ?? null) : stored;
}
