import type { CostsView } from '../../../views/orders/order-view';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { preciseDuration } from '../../shared/time-text';
import styles from './retry.module.css';
import { retryMessages } from './retry-messages';

/** A run's cost in time and in orders. It takes one line, so that both runs fit into the timeline's panel. */
export function RunCosts({ costs: { waitedMs, isWaiting, atRisk, lost, unknown } }: { costs: CostsView }) {
  const t = useMessages(retryMessages).costs;
  const language = useSettings((settings) => settings.language);
  const time = preciseDuration(waitedMs ?? 0, language, 0);
  const counts = [t.lost(lost), atRisk > 0 && t.atRisk(atRisk), unknown > 0 && t.unknown(unknown)];

  return (
    <p className={styles.costs}>
      {isWaiting ? t.waiting : t.waited(time)} · {counts.filter(Boolean).join(', ')}
    </p>
  );
}
