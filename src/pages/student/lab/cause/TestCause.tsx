import { type ReactNode, useEffect } from 'react';
import type { LabView } from '../../../../engine/view';
import { TEST_HINTS } from '../../../../lab/grading/hint';
import { useMessages } from '../../../messages';
import { act, showError } from '../../../shared/state/actions';
import { useIsChallenge } from '../Mode';
import { labMessages } from '../messages';
import HintStep from './HintStep';
import styles from './hints.module.css';
import { hintMessages } from './messages';

const ask = (step: number) => void act.hint(TEST_HINTS, step).catch(showError);

interface Props {
  readonly lab: LabView;
  /** The test has just ended. */
  readonly isFresh: boolean;
  /** The trials that have the cause. */
  readonly children: ReactNode;
}

/** Why the test failed, in a sentence. In a challenge it is looked for only on request. */
export function TestCause({ lab, isFresh, children }: Props) {
  const t = useMessages(hintMessages);
  const { revealsCommand } = useMessages(labMessages);
  const isChallenge = useIsChallenge(lab);
  const isOffered = lab.findsCauses === true && !lab.isOver;
  const isWanted = isOffered && isFresh && !isChallenge;
  useEffect(() => {
    if (isWanted) ask(1);
  }, [isWanted]);
  if (!isOffered) return null;

  const [, cause, repair] = lab.hints.filter(({ goal }) => goal === TEST_HINTS);
  const trials = cause?.trials?.length ?? 0;
  return (
    <div
      className={styles.cause}
      data-test-cause={trials > 0 ? 'found' : cause && (cause.progress ? 'searching' : 'none')}
    >
      <div className={trials > 0 ? styles.headline : undefined}>
        {cause && <HintStep hint={cause} isLast={false} />}
      </div>
      {repair && <HintStep hint={repair} isLast />}
      {(!cause || (trials > 0 && !repair)) && (
        <button type="button" className="button" onClick={() => ask(cause ? 2 : 1)}>
          {cause ? t.showRepair : t.findCause}
        </button>
      )}
      {isChallenge && trials > 0 && !repair && <p className="goal-reason">{revealsCommand}</p>}
      {trials > 0 && (
        <details className={styles.folded}>
          <summary>{t.sameCause(trials)}</summary>
          {children}
        </details>
      )}
    </div>
  );
}
