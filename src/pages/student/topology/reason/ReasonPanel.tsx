import { useEffect } from 'react';
import { useMessages } from '../../../messages';
import { sessionActions } from '../../../shared/state/session';
import { useSettings } from '../../../shared/state/settings';
import { Explanation } from '../../why/Explanation';
import { plainId } from '../chips';
import { useStageLevel } from '../stage-level';
import { useDrawnView } from '../use-drawn-view';
import { reasonMessages } from './messages';
import { reasonOf } from './reason';
import styles from './reason.module.css';

/** The reason of the headline's warning. It follows the headline, and closes once that no longer warns. */
export default function ReasonPanel() {
  const t = useMessages(reasonMessages);
  const language = useSettings((settings) => settings.language);
  const reason = reasonOf(useDrawnView(), language, useStageLevel());

  const isOver = reason === undefined;
  useEffect(() => {
    if (isOver) sessionActions.select(null);
  }, [isOver]);
  if (!reason) return null;

  return (
    <Explanation className={styles.panel ?? ''} title={t.title}>
      <div role="status">
        {reason.findings.map((finding) => (
          <p key={finding}>{finding}</p>
        ))}
        <p className={reason.findings.length > 0 ? styles.meaning : undefined}>{reason.meaning}</p>
      </div>
      {reason.resources.map((resource) => (
        <button
          key={resource}
          type="button"
          className="quiet-button"
          onClick={() => sessionActions.select({ kind: 'resource', resource })}
        >
          {t.explain(plainId(resource))}
        </button>
      ))}
    </Explanation>
  );
}
