import type { CostsView } from '../../../views/orders/order-view';
import { useMessages } from '../../messages';
import { demoMessages } from './demo-messages';

/** What the same cut has cost in the runs that the visitor has seen. */
export function Losses(runs: { unfenced?: CostsView; fenced?: CostsView }) {
  const t = useMessages(demoMessages);

  return (
    <dl className="demo-losses">
      {(['unfenced', 'fenced'] as const).map((name) => {
        const costs = runs[name];
        if (!costs) return null;

        const { lost, confirmed, unknown } = costs;
        return (
          <div key={name} data-run={name} data-safe={lost + unknown === 0}>
            <dt>{t.runs[name]}</dt>
            <dd>
              {t.lost(lost, confirmed)}
              {unknown > 0 && `, ${t.unreadable(unknown)}`}
            </dd>
          </div>
        );
      })}
    </dl>
  );
}
