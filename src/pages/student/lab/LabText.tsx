import { lazy, Suspense } from 'react';
import { isExamCopy } from '../../../engine/policy/attempt-policy';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import type { Section } from '../../shared/markdown/blocks';
import { usePolicy } from '../../shared/state/policy';
import { usePart } from '../stepped/use-part';
import { foldAppendix } from '../tasks/fold-appendix';
import { Handouts } from './Handouts';
import { LabScroll } from './LabScroll';
import { useLabTitle } from './LabTitle';
import { AttemptNote, useMode } from './Mode';
import { labMessages } from './messages';
import { planOf, skippedStep, stateOf } from './steps/plan';
import { StepFooter } from './steps/StepFooter';
import { StepProgress } from './steps/StepProgress';
import { Steps, WholeText } from './steps/Steps';
import { usePosition } from './steps/use-position';
import { TextFooter } from './TextFooter';
import { useKeptState } from './use-kept-state';
import { useLabText } from './use-lab-text';
import { withoutTitle } from './without-title';

const TaskHint = lazy(() => import('../tasks/TaskHint'));
const ExamNote = lazy(() => import('./ExamNote'));
const TestRules = lazy(() => import('./TestRules'));
const SittingIntro = lazy(() => import('../classroom/sittings/SittingIntro'));

function useSections(lab: LabView): readonly Section[] | null {
  const text = useLabText(lab);
  const title = useLabTitle(lab.id);
  const hasOwnHeading = usePart() !== undefined || lab.isDrill;

  // The header has the title. A ticket's heading only says the same in its reporter's words.
  return (
    text && withoutTitle(lab.hasTasks || lab.isDrill ? text.map(foldAppendix) : text, hasOwnHeading ? undefined : title)
  );
}

/** A lab's text, a step at a time or whole, above its goal and its main button. */
export function LabText({ lab }: { lab: LabView }) {
  const t = useMessages(labMessages);
  const policy = usePolicy();
  const sections = useSections(lab);
  const part = usePart();

  // An exam's tasks, a challenge and a step's exercise may be done in any order.
  const isGuided = useMode(lab) === 'guided' && !lab.gradeAfterRestart && !lab.isDrill && part?.kind !== 'exercise';
  const plan = sections && isGuided ? planOf(sections, lab.goals) : null;
  const [position, setStep] = usePosition(plan, lab);
  const [isWhole, setWhole] = useKeptState(`${lab.id} whole text`, false);
  const played = isWhole ? null : plan;
  // Slides have no points that a skipped step could hold back.
  const scored = part?.kind === 'slides' ? null : plan;
  const skipped = scored && skippedStep(scored.steps, lab, isWhole ? undefined : position.furthest);

  // A trial's title can give away a drill's fault, or the outcome of an earlier step.
  const isAtEnd = played ? position.open === played.steps.length - 1 : sections !== null;
  const hasRules = isAtEnd && part?.kind !== 'slides';
  const trials = hasRules && !lab.isDrill && !lab.gradeAfterRestart ? (lab.trials ?? []) : [];

  const openStep = (step: number) => {
    setWhole(false);
    setStep(step);
  };

  return (
    <>
      {plan && (
        <StepProgress
          steps={plan.steps.map((step) => ({ title: step.title, state: stateOf(step, lab) }))}
          hasOverview={plan.overview.length > 0}
          open={position.open}
          furthest={position.furthest}
          onOpen={openStep}
          extra={{ label: isWhole ? t.oneStep : t.wholeText, run: () => setWhole(!isWhole) }}
        />
      )}
      <LabScroll>
        <Suspense>{isExamCopy(policy) && !lab.isOver && <ExamNote lab={lab} />}</Suspense>
        <Suspense>{policy.delivery === 'server' && !lab.isOver && <SittingIntro />}</Suspense>
        {sections && <AttemptNote lab={lab} />}
        {played && <Steps lab={lab} plan={played} position={position} />}
        {!played && (sections ? <WholeText lab={lab} sections={sections} /> : <p className="empty">{t.loading}</p>)}
        <Suspense>{trials.length > 0 && <TestRules trials={trials} />}</Suspense>
        {lab.downloads && <Handouts paths={lab.downloads} />}
        <Suspense>{!lab.isOver && policy.kind === 'task' && <TaskHint lab={lab} />}</Suspense>
      </LabScroll>
      {played && <StepFooter lab={lab} plan={played} open={position.open} skipped={skipped} onOpen={openStep} />}
      {!played && <TextFooter lab={lab} sections={sections} skipped={skipped} />}
    </>
  );
}
