import { type RefObject, useEffect } from 'react';
import { type DiagramRow, hasTrouble } from '../../../../views/stage/diagram';

/** Brings the first row with a problem into sight when it gets one. */
export function useScrollToTrouble(box: RefObject<HTMLElement | null>, rows: readonly DiagramRow[]): void {
  const firstTrouble = rows.find(hasTrouble)?.id;

  useEffect(() => {
    if (firstTrouble)
      box.current?.querySelector('[data-kind] :is(.mark-bad, .mark-warn)')?.scrollIntoView({ block: 'nearest' });
  }, [box, firstTrouble]);
}
