import { lazy, Suspense, useEffect, useState } from 'react';
import type { LabView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import type { TestTile } from '../../../views/tiles/tile-view';
import { useMessages, useTranslate } from '../../messages';
import { latestView, useSession } from '../../shared/state/session';
import { Standing } from '../classroom/Standing';
import { Goals } from '../lab/Goals';
import { HintLadder } from '../lab/HintLadder';
import { LabScroll } from '../lab/LabScroll';
import { PendingWorkNote } from '../lab/PendingWorkNote';
import { useRecordPractice } from '../lab/steps/practised';
import { resultMessages } from '../result/messages';
import { outcomeOf } from '../result/outcome';
import { Findings } from '../result/test/Findings';
import { SettlingNote } from '../result/test/SettlingNote';
import { TestTiles } from '../result/test/TestTiles';
import { Instructions } from './Instructions';
import { shopMessages } from './messages';
import { ShopFooter, type ShopView } from './ShopFooter';
import { Survival } from './Survival';
import '../result/result-parts.css';
import './shop.css';

const Keepsakes = lazy(() => import('../finale/Keepsakes'));

interface Props {
  readonly lab: LabView;
  readonly plannedTiles: readonly TestTile[];
}

/** The column of a lab whose disasters open one at a time. Its tiles take the place of steps, goals and a result. */
export default function ShopPanel({ lab, plannedTiles }: Props) {
  const t = useMessages(shopMessages);
  const translate = useTranslate();
  const { unscored } = useMessages(resultMessages);
  const started = useSession(({ exam }) => exam);
  const [isNew] = useState(() => !latestView().hasWork && !entryOf(latestView().marks, lab.id)?.tiles);
  const [view, setView] = useState<ShopView>(isNew ? 'text' : 'tiles');
  useRecordPractice(lab.id);

  const isTesting = started?.state === 'running';
  useEffect(() => {
    if (isTesting) setView('tiles');
  }, [isTesting]);

  // The page has a result a moment before the view does, and only the page's has the evidence.
  const result = started?.state === 'done' && started.result.tiles ? started.result : lab.exam;
  const tiles = isTesting && started.tiles.length > 0 ? started.tiles : (result?.tiles ?? plannedTiles);
  const open = tiles.find(({ isOpen }) => isOpen);
  const isOutdated = !isTesting && lab.isExamOutdated === true;
  const { isRefused } = outcomeOf(lab, started);

  return (
    <div className="lab-view shop" data-outdated={isOutdated} data-exam={started?.state}>
      <p className="shop-survival" role="status">
        {isTesting ? t.testing : <Survival tiles={tiles} isOutdated={isOutdated} />}
      </p>
      {view !== 'tiles' && <TestTiles tiles={tiles} isCompact />}
      <LabScroll key={view}>
        {started?.state === 'failed' && (
          <p className="exam-failed" role="alert">
            {started.message}
          </p>
        )}
        <SettlingNote />
        {isRefused && view !== 'text' && (
          <>
            <p className="goal-reason">{unscored}</p>
            <Goals lab={lab} goals={lab.goals} relevant={lab.goals} skipped={null} />
          </>
        )}
        {!isTesting && <PendingWorkNote work={result?.untested} heading="untested" />}
        {view === 'tiles' && <TestTiles tiles={tiles} />}
        {view === 'tiles' && (
          <div className="result-links">
            <Suspense>{tiles.some(({ state }) => state === 'passed') && <Keepsakes lab={lab} />}</Suspense>
          </div>
        )}
        {view === 'text' && <Instructions lab={lab} />}
      </LabScroll>
      <ShopFooter lab={lab} tiles={tiles} isTesting={isTesting} view={view} onView={setView}>
        {result && !isTesting && (
          <Findings lab={lab} result={result} opensAtOnce={started !== null}>
            {isOutdated && <p className="goal-reason">{t.testAgain}</p>}
          </Findings>
        )}
        {open && !isTesting && (
          <HintLadder key={open.id} subject={open.id} title={t.toSurvive(translate(open.name))} lab={lab} isOffered />
        )}
      </ShopFooter>
      <Standing lab={lab} />
    </div>
  );
}
