import { lazy, Suspense } from 'react';
import { awaitsGrading, hasScoreCard } from '../../../lab/grading/display';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { ExamSection } from './ExamSection';
import { Finish } from './Finish';
import { Goals } from './Goals';
import { Handouts } from './Handouts';
import { isImported, useImportState } from './import-state';
import { LabMenu } from './LabMenu';
import { LabText } from './LabText';
import { ModeSwitch } from './Mode';
import { labMessages } from './messages';
import './lab.css';

const DrillBar = lazy(() => import('../drills/DrillBar'));
const PracticeNotes = lazy(() => import('../practice/PracticeNotes'));
const ScoreCard = lazy(() => import('./ScoreCard'));
const FinishWork = lazy(() => import('./FinishWork'));

/** The lab's text, goals, hints and exam. */
export function LabPanel() {
  const t = useMessages().lab;
  const panelText = useMessages(labMessages);
  const lab = useSession((session) => session.view.lab);
  const unknownLab = useSession((session) => session.view.unknownLab);
  const isOutsideLabs = useSession(({ view }) => view.isOutsideLabs);
  const isLookingUp = useImportState(({ lastLookup }) => isImported(unknownLab) && lastLookup !== unknownLab);
  return (
    <section className="lab-panel" aria-label={t.title}>
      <header className="lab-header">
        <LabMenu />
        {lab?.hasChallenge && <ModeSwitch lab={lab} />}
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <section className="lab-scroll" id="lab-text" tabIndex={0} aria-label={panelText.text}>
        {!lab && !isOutsideLabs && (
          <p className="empty">{unknownLab && !isLookingUp ? t.unknown(unknownLab) : panelText.loading}</p>
        )}
        <Suspense>{isOutsideLabs && <PracticeNotes />}</Suspense>
        <Suspense>{lab && hasScoreCard(lab) && <ScoreCard lab={lab} />}</Suspense>
        {lab && <LabText lab={lab} />}
        {lab?.downloads && <Handouts paths={lab.downloads} />}
        {lab && !lab.without?.exam && !awaitsGrading(lab) && <ExamSection lastResult={lab.exam} />}
      </section>
      <Suspense>{lab && (awaitsGrading(lab) ? <FinishWork key={lab.id} lab={lab} /> : <Finish lab={lab} />)}</Suspense>
      <Suspense>{lab?.isDrill && <DrillBar key={lab.id} lab={lab} />}</Suspense>
      {lab && <Goals key={lab.id} lab={lab} />}
    </section>
  );
}
