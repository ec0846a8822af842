import type { ReactNode } from 'react';
import { NO_CLUSTER } from '../../../analysis/health/state';
import type { PublicView } from '../../../engine/view';
import { useSettings } from '../../shared/state/settings';
import { Glyph } from './Glyph';
import { headlineOf } from './headline-text';

interface HeadlineProps {
  readonly view: PublicView;
  /** Stands in for the title while there is no cluster to report on. */
  readonly summary?: string;
  readonly children?: ReactNode;
}

/** The cluster's state as a title and its details. Its height is reserved, so that the cards below it stay where they are. */
export function Headline({ view, summary, children }: HeadlineProps) {
  const headline = headlineOf(
    view,
    useSettings((settings) => settings.language),
  );
  const isSummary = summary !== undefined && view.health.state === NO_CLUSTER.state;
  const { tone, title, detail } = isSummary ? { tone: 'plain', title: summary, detail: '' } : headline;
  return (
    <div className={`topology-head tone-${tone}`}>
      <p
        key={tone === 'danger' ? 'alert' : 'status'}
        role={tone === 'danger' ? 'alert' : 'status'}
        // A screen reader waits for the result, instead of announcing each check.
        aria-busy={view.health.state === 'checking'}
        title={`${title}\n${detail}`}
      >
        <strong>
          {tone === 'danger' && <Glyph name="warning" />}
          {title}
        </strong>{' '}
        <span>{detail}</span>
      </p>
      {children}
    </div>
  );
}
