import { lazy, type ReactNode, Suspense } from 'react';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { useIsPaneOpen, useOpensWhen } from '../lab/pane/open-pane';
import { Pane, PaneOpener } from '../lab/pane/Pane';
import { causeMessages } from './cause/messages';

const Causes = lazy(() => import('./cause/Causes'));

interface Props {
  readonly lab: LabView;
  readonly subject: string;
  readonly title: string;
  readonly startsAtOnce: boolean;
  readonly countsAsHint: boolean;
  /** What was seen. It moves to the pane, where a card takes its place. */
  readonly children: ReactNode;
}

/** The way from an unmet requirement to its cards. Opening them starts the search. */
export function RequirementCauses({ lab, subject, title, startsAtOnce, countsAsHint, children }: Props) {
  const t = useMessages(causeMessages);
  const isOpen = useIsPaneOpen(subject);
  useOpensWhen(startsAtOnce, subject);

  return (
    <>
      {!isOpen && children}
      <div className="result-links">
        <PaneOpener pane={subject}>{countsAsHint ? t.findAsHint : t.find}</PaneOpener>
      </div>
      <Pane id={subject} title={title}>
        <Suspense fallback={children}>
          <Causes lab={lab} subject={subject} startsAtOnce>
            {children}
          </Causes>
        </Suspense>
      </Pane>
    </>
  );
}
