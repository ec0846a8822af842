import { lazy, Suspense } from 'react';
import { useMessages } from '../../../messages';
import { useOpensWhen } from '../../lab/pane/open-pane';
import { Pane, PaneOpener } from '../../lab/pane/Pane';
import { resultMessages } from '../messages';

const DrillAnswer = lazy(() => import('./DrillAnswer'));

const ANSWER = 'drill answer';

/** A drill's answer opens under the terminals when the drill ends. */
export function DrillAnswerPane({ hasGivenUp }: { hasGivenUp: boolean }) {
  const { answer } = useMessages(resultMessages);
  useOpensWhen(true, ANSWER);

  return (
    <div className="result-links">
      <PaneOpener pane={ANSWER}>{answer}</PaneOpener>
      <Pane id={ANSWER} title={answer}>
        <Suspense>
          <DrillAnswer hasGivenUp={hasGivenUp} />
        </Suspense>
      </Pane>
    </div>
  );
}
