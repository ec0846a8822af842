import type { CostsView } from '../../../../views/orders/order-view';
import { useMessages } from '../../../messages';
import { useSettings } from '../../../shared/state/settings';
import { durationText } from '../../../shared/time-text';
import styles from './costs.module.css';
import { orderMessages } from './messages';

/** Orders that can't be read may be at risk or lost, so zero would claim too much. */
const knownCount = (count: number, unknown: number) => (count === 0 && unknown > 0 ? null : count);

/** What faults have cost: time on the left, and data on the right. A refused order costs only time. */
export function Costs({ costs, isStopped }: { costs: CostsView; isStopped: boolean }) {
  const t = useMessages(orderMessages).costs;
  const language = useSettings((settings) => settings.language);
  const { waitedMs, isWaiting, confirmed, refused, atRisk, lost, unknown } = costs;
  const waited = isStopped ? t.stopped : t.waited;
  const toneWithoutLoss = atRisk + unknown > 0 ? 'warn' : undefined;

  return (
    <dl className={styles.costs}>
      {waitedMs !== null && (
        <div data-tone={isWaiting ? 'warn' : undefined}>
          <dt>{isWaiting ? t.waiting : waited}</dt>
          <dd>
            <b>{durationText(waitedMs, language)}</b> {refused > 0 && <span>{t.refused(refused)}</span>}
          </dd>
        </div>
      )}
      <div data-tone={lost > 0 ? 'bad' : toneWithoutLoss}>
        <dt>{t.confirmed(confirmed)}</dt>
        <dd>
          <Count count={knownCount(atRisk, unknown)} name={t.atRisk} tone="warn" />{' '}
          <Count count={knownCount(lost, unknown)} name={t.lost} tone="bad" />{' '}
          {unknown > 0 && <Count count={unknown} name={t.unknown} />}
        </dd>
      </div>
    </dl>
  );
}

function Count({ count, name, tone }: { count: number | null; name: string; tone?: 'warn' | 'bad' }) {
  const { unit } = useMessages(orderMessages).costs;
  return (
    <span data-tone={count ? tone : undefined}>
      <b>{count ?? '?'}</b>
      {unit} {name}
    </span>
  );
}
