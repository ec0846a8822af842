import { lazy, type ReactNode, Suspense, useLayoutEffect, useRef, useState } from 'react';
import { isExamCopy } from '../../../engine/policy/attempt-policy';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { usePolicy } from '../../shared/state/policy';
import { useSession } from '../../shared/state/session';
import { Standing } from '../classroom/Standing';
import { foldAppendix } from '../tasks/fold-appendix';
import { Goals } from './Goals';
import { isBrokenGuard, mayHaveResult, withoutHeldTicks } from './goal-state';
import { Handouts } from './Handouts';
import { isImported, useImportState } from './import-state';
import { LabFooter } from './LabFooter';
import { LabMenu } from './LabMenu';
import { useLabTitle } from './LabTitle';
import { AttemptNote, ModeLabel, useMode } from './Mode';
import { labMessages } from './messages';
import { labText, scrollToTop } from './scrolling';
import { planOf, skippedStep } from './steps/plan';
import { useRecordPractice } from './steps/practised';
import { Steps, WholeText } from './steps/Steps';
import { usePosition } from './steps/use-position';
import { InterruptionNote } from './TickNote';
import { TimeLeft } from './TimeLeft';
import { useKeptState } from './use-kept-state';
import { useLabText } from './use-lab-text';
import { withoutTitle } from './without-title';
import './lab.css';

const DrillActions = lazy(() => import('../drills/DrillActions'));
const TaskActions = lazy(() => import('../tasks/TaskActions'));
const TaskHint = lazy(() => import('../tasks/TaskHint'));
const SandboxNotes = lazy(() => import('../sandbox/SandboxNotes'));
const ExamNote = lazy(() => import('./ExamNote'));
const SittingClock = lazy(() => import('../classroom/sittings/SittingClock'));
const SittingIntro = lazy(() => import('../classroom/sittings/SittingIntro'));
const Result = lazy(() => import('../result/Result'));

/** A header row, the lab's text with everything that is said about the work, and a footer row. */
export function LabPanel() {
  const t = useMessages().lab;
  const lab = useSession((session) => session.view.lab);
  const { kind, timekeeper } = usePolicy();
  return (
    <section className="lab-panel" aria-label={t.title}>
      <header className="lab-header">
        <LabMenu />
        {lab && <TimeLeft lab={lab} />}
        <Suspense>{timekeeper === 'server' && <SittingClock />}</Suspense>
        {lab && <ModeLabel lab={lab} />}
        <Suspense>{lab && kind === 'drill' && <DrillActions key={lab.id} lab={lab} />}</Suspense>
        <Suspense>{lab && kind === 'task' && <TaskActions key={lab.id} lab={lab} />}</Suspense>
      </header>
      {lab ? <Lab key={lab.id} lab={lab} /> : <NoLab />}
    </section>
  );
}

function Scroll({ children }: { children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
    <section className="lab-scroll" id="lab-text" tabIndex={0} aria-label={useMessages(labMessages).text}>
      {children}
    </section>
  );
}

function NoLab() {
  const { unknown } = useMessages().lab;
  const { loading } = useMessages(labMessages);
  const unknownLab = useSession(({ view }) => view.unknownLab);
  const isOutsideLabs = useSession(({ view }) => view.isOutsideLabs);
  const isLookingUp = useImportState(({ lastLookup }) => isImported(unknownLab) && lastLookup !== unknownLab);
  return (
    <Scroll>
      <Suspense>
        {isOutsideLabs ? (
          <SandboxNotes />
        ) : (
          <p className="empty">{unknownLab && !isLookingUp ? unknown(unknownLab) : loading}</p>
        )}
      </Suspense>
    </Scroll>
  );
}

function Lab({ lab: graded }: { lab: LabView }) {
  // The verdict is stored before the test has been played, and would give its end away. Until then the last one counts.
  const isTesting = useSession(({ exam }) => exam?.state === 'running');
  const hasTested = useSession(({ exam }) => exam !== null);
  const lastShown = useRef(isTesting ? null : graded.exam);
  if (!isTesting) lastShown.current = graded.exam;
  const lab = isTesting ? { ...graded, exam: lastShown.current } : graded;
  const t = useMessages(labMessages);
  const policy = usePolicy();
  const text = useLabText(graded);
  const title = useLabTitle(lab.id);
  // The header has the title. A ticket's heading only says the same in its reporter's words.
  const sections = text && withoutTitle(lab.hasTasks ? text.map(foldAppendix) : text, lab.isDrill ? undefined : title);
  const linked = sections?.flatMap(({ goals }) => goals) ?? [];
  const listed = lab.goals.filter(({ id }) => !linked.includes(id));
  const [isExpanded, setExpanded] = useState(false);
  // Beside steps, the list is mostly guards. It need only be in sight while one of them is broken.
  const isListWanted =
    !lab.hasTasks && !lab.isOver && (linked.length === 0 || listed.some((goal) => isBrokenGuard(goal, lab)));
  useLayoutEffect(() => {
    if (isExpanded) scrollToTop(labText()?.querySelector('.goals'));
  }, [isExpanded]);
  // An exam's tasks and a challenge may be done in any order.
  const isGuided = useMode(lab) === 'guided' && !lab.gradeAfterRestart && !lab.isDrill;
  const plan = sections && isGuided ? planOf(sections, lab.goals) : null;
  const [position, openStep] = usePosition(plan, lab);
  const [isWhole, setWhole] = useKeptState(`${lab.id} whole text`, false);
  const played = isWhole ? null : plan;
  const skipped = plan && skippedStep(plan.steps, lab, isWhole ? undefined : position.furthest);
  useRecordPractice(lab.id);
  return (
    <>
      <Scroll>
        <div className="lab-content">
          <Suspense>{isExamCopy(policy) && <ExamNote lab={lab} />}</Suspense>
          <Suspense>{policy.delivery === 'server' && <SittingIntro />}</Suspense>
          <Suspense>{lab.isOver && <Result lab={lab} />}</Suspense>
          {sections && <AttemptNote lab={lab} />}
          {played && <Steps lab={lab} plan={played} position={position} onOpen={openStep} />}
          {!played && (sections ? <WholeText lab={lab} sections={sections} /> : <p className="empty">{t.loading}</p>)}
          {lab.downloads && <Handouts paths={lab.downloads} />}
          {!isListWanted && <InterruptionNote lab={lab} skipped={skipped} />}
          <Suspense>{!lab.isOver && policy.kind === 'task' && <TaskHint lab={lab} />}</Suspense>
          <Suspense>{!lab.isOver && sections && (hasTested || mayHaveResult(lab)) && <Result lab={lab} />}</Suspense>
        </div>
        {sections && listed.length > 0 && !(lab.hasTasks && lab.isOver) && (
          <Goals lab={lab} goals={listed} isCompact={isListWanted && !isExpanded} expand={() => setExpanded(true)} />
        )}
      </Scroll>
      <Standing lab={lab} />
      <LabFooter
        lab={skipped ? withoutHeldTicks(lab) : lab}
        isUnderWay={played !== null && position.open < played.steps.length - 1}
      >
        {plan && (
          <button type="button" className="quiet-button" onClick={() => setWhole(!isWhole)}>
            {isWhole ? t.oneStep : t.wholeText}
          </button>
        )}
        {sections && (isListWanted || isExpanded) && (
          <button
            type="button"
            className="quiet-button"
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded ? t.collapse : t.expand}
          </button>
        )}
      </LabFooter>
    </>
  );
}
