import { lazy, type ReactNode, Suspense } from 'react';
import type { LabView } from '../../../engine/view';
import { survivalOf } from '../../../views/tiles/survival';
import type { TestTile } from '../../../views/tiles/tile-view';
import { useMessages, useTranslate } from '../../messages';
import { useMayHandIn } from '../classroom/classroom';
import { EXTRAS } from '../dock/extras';
import { openExtra } from '../dock/panels';
import { BUTTONS } from '../lab/buttons';
import { cancelExam } from '../lab/exam';
import { TestButton } from '../lab/LabActions';
import { resultMessages } from '../result/messages';
import { shopMessages } from './messages';

const ChapterLink = lazy(() => import('./ChapterLink'));
const OnwardButton = lazy(() => import('./OnwardButton'));

const VIEWS = ['tiles', 'text'] as const;

export type ShopView = (typeof VIEWS)[number];

interface Props {
  readonly lab: LabView;
  readonly tiles: readonly TestTile[];
  readonly isTesting: boolean;
  readonly view: ShopView;
  readonly onView: (view: ShopView) => void;
  /** The buttons of the findings and the hints. */
  readonly children: ReactNode;
}

/** Under the tiles: where to find help with the open disaster, and the test. */
export function ShopFooter({ lab, tiles, isTesting, view, onView, children }: Props) {
  const t = useMessages(shopMessages);
  const { cancelExam: cancel } = useMessages(resultMessages);
  const translate = useTranslate();
  const mayHandIn = useMayHandIn();

  const chapter = tiles.find(({ isOpen }) => isOpen)?.chapter;
  const { met, of } = survivalOf(tiles);
  const hasSurvived = tiles.some(({ state }) => state === 'passed');

  return (
    <footer className="lab-footer shop-footer">
      <Suspense>{hasSurvived && <OnwardButton lab={lab.id} isComplete={met === of} />}</Suspense>
      <Suspense>{chapter && <ChapterLink id={chapter} />}</Suspense>
      <div className="shop-links">
        {VIEWS.map((each) => (
          <button
            key={each}
            type="button"
            className="quiet-button"
            aria-pressed={each === view}
            onClick={() => onView(each)}
          >
            {t.views[each]}
          </button>
        ))}
        {children}
        {mayHandIn && (
          <button type="button" className="quiet-button" onClick={() => openExtra('hand-in')}>
            {translate(EXTRAS['hand-in'].title)}
          </button>
        )}
      </div>
      {isTesting ? (
        <button type="button" className={BUTTONS.plain} onClick={cancelExam}>
          {cancel}
        </button>
      ) : (
        <TestButton look="main" />
      )}
    </footer>
  );
}
