import { lazy, Suspense, useEffect, useLayoutEffect, useRef } from 'react';
import type { LabView } from '../../../engine/view';
import { useSession } from '../../shared/state/session';
import { Standing } from '../classroom/Standing';
import { useIsSlides } from '../stepped/use-part';
import { useResumedSettling } from './exam';
import { mayHaveResult } from './goal-state';
import { LabText } from './LabText';
import { announceResult, useShowsResult } from './result-view';
import { focusColumn } from './scrolling';
import { useRecordPractice } from './steps/practised';

const Result = lazy(() => import('../result/Result'));

/** The button that switched the view has gone with it. A student who is typing keeps the terminal. */
function useFocusOnSwitch(showsResult: boolean): void {
  const previous = useRef(showsResult);

  useLayoutEffect(() => {
    const { activeElement, body } = document;
    const isFocusLost = activeElement === body || activeElement?.closest('.lab-view[hidden]');
    if (previous.current !== showsResult && isFocusLost) focusColumn();

    previous.current = showsResult;
  }, [showsResult]);
}

/** A lab's text or its result. The other one stays mounted, so that it keeps what was typed and unfolded. */
export function Lab({ lab }: { lab: LabView }) {
  const hasTested = useSession(({ exam }) => exam !== null);
  const showsResult = useShowsResult();
  const isSlides = useIsSlides();

  const needsResult = !isSlides && (lab.isOver || hasTested || mayHaveResult(lab));
  useEffect(() => {
    if (!needsResult) announceResult(undefined);
  }, [needsResult]);

  useResumedSettling(lab.exam);
  useFocusOnSwitch(showsResult);
  useRecordPractice(lab.id);

  return (
    <>
      <div className="lab-view" hidden={showsResult}>
        <LabText lab={lab} />
      </div>
      <div className="lab-view" hidden={!showsResult}>
        <Suspense>{needsResult && <Result lab={lab} />}</Suspense>
      </div>
      <Standing lab={lab} />
    </>
  );
}
