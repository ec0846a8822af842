import type { ReactNode } from 'react';
import { NO_CLUSTER } from '../../../analysis/health/state';
import type { PublicView } from '../../../engine/view';
import { textWidth } from '../../../text/width';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { Glyph } from './Glyph';
import { topologyMessages } from './messages';
import type { StageLevel } from './stage-level';
import { headlineOf } from './statements/details';
import { sentenceOf } from './statements/sentence';
import { isWarning } from './statements/statement';
import './topology-head.css';

interface HeadlineProps {
  readonly view: PublicView;
  readonly level?: StageLevel;
  /** Stands in for the title while there is no cluster to report on. */
  readonly summary?: string;
  /** With it, a sentence that warns can be clicked for its reason. */
  readonly reason?: { readonly isShown: boolean; toggle(): void };
  readonly children?: ReactNode;
}

/** In ems. A longer sentence is set smaller, to fit the reserved height. */
const TWO_LINES = 27;

/** What is happening: one sentence, or in detail a verdict with its particulars. */
export function Headline({ view, level = 'overview', summary, reason, children }: HeadlineProps) {
  const language = useSettings((settings) => settings.language);
  const { showReason } = useMessages(topologyMessages).topology;
  const told = level === 'details' ? headlineOf(view, language) : { ...sentenceOf(view, language), detail: '' };
  const isSummary = summary !== undefined && view.health.state === NO_CLUSTER.state && told.tone !== 'danger';
  const { tone, title, detail } = isSummary ? { tone: 'plain', title: summary, detail: '' } : told;

  return (
    <div className={`topology-head tone-${tone}`} data-level={level}>
      <p
        key={tone === 'danger' ? 'alert' : 'status'}
        role={tone === 'danger' ? 'alert' : 'status'}
        // A screen reader waits for the result, instead of announcing each check.
        aria-busy={view.health.state === 'checking'}
      >
        <strong data-long={textWidth(title, 20) > 20 * TWO_LINES}>
          {tone === 'danger' && <Glyph name="warning" />}
          {title}
          {reason && isWarning(tone) && (
            <button
              type="button"
              className="headline-reason"
              aria-label={showReason}
              title={showReason}
              aria-expanded={reason.isShown}
              onClick={reason.toggle}
            >
              <Glyph name="question" />
            </button>
          )}
        </strong>{' '}
        <span>{detail}</span>
      </p>
      {children}
    </div>
  );
}
