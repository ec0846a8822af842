import { lazy, Suspense, useState } from 'react';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { ExamSection } from './ExamSection';
import { Finish } from './Finish';
import { Goals } from './Goals';
import { Handouts } from './Handouts';
import { isImported, useImportState } from './import-state';
import { LabMenu } from './LabMenu';
import { LabText } from './LabText';
import './lab.css';

const DrillBar = lazy(() => import('../drills/DrillBar'));
const PracticeNotes = lazy(() => import('../practice/PracticeNotes'));

/** The lab's text, goals, hints and exam. */
export function LabPanel() {
  const t = useMessages().lab;
  const lab = useSession((session) => session.view.lab);
  const unknownLab = useSession((session) => session.view.unknownLab);
  const isOutsideLabs = useSession(({ view }) => view.isOutsideLabs);
  const isLookingUp = useImportState(({ lastLookup }) => isImported(unknownLab) && lastLookup !== unknownLab);
  const [goalsOnly, setGoalsOnly] = useState(false);
  return (
    <section className={`lab-panel ${goalsOnly ? 'goals-only' : ''}`} aria-label={t.title}>
      <header className="lab-header">
        <LabMenu />
        {lab && (
          <button
            type="button"
            className="bar-button"
            aria-pressed={goalsOnly}
            onClick={() => setGoalsOnly(!goalsOnly)}
          >
            {goalsOnly ? t.expand : t.collapse}
          </button>
        )}
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <section className="lab-scroll" id="lab-text" tabIndex={0} aria-label={t.text}>
        {unknownLab && !isLookingUp && <p className="empty">{t.unknown(unknownLab)}</p>}
        <Suspense>{isOutsideLabs && <PracticeNotes />}</Suspense>
        {lab && !goalsOnly && <LabText lab={`${lab.id} ${lab.seed}`} />}
        {lab?.downloads && <Handouts paths={lab.downloads} />}
        {lab && !lab.without?.exam && <ExamSection lastResult={lab.exam} />}
      </section>
      {lab && <Finish lab={lab} />}
      <Suspense>{lab?.isDrill && <DrillBar key={lab.id} lab={lab} />}</Suspense>
      {lab && <Goals key={lab.id} lab={lab} />}
    </section>
  );
}
