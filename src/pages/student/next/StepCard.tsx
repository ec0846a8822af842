import { type MouseEvent, type ReactNode, useEffect, useState } from 'react';
import { EMPTY_VIEW } from '../../../engine/view';
import { useMessages, useTranslate } from '../../messages';
import { kindOfActivity, kindOfLab } from '../../shared/activity-kind';
import { act, showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { seemsNew } from '../arrival';
import { catalogueMessages } from '../catalogue/messages';
import { useLive } from '../classroom/live/membership';
import { examIn } from '../classroom/sittings/exams';
import { recordSkip, recordStep } from '../course/progress';
import { prefetchLab } from '../offline/prefetch-world';
import { keyOf } from '../path/items';
import { useRecord } from '../skills/use-record';
import { nextMessages } from './messages';
import { isWorkIn, type Target } from './step';
import { takeStep } from './take-step';
import { useStep } from './use-step';
import './next-step.css';

export interface NextStepProps {
  /** It ends the result of the open lab, task, drill or exam. */
  readonly isAfterResult?: boolean;
  /** The chapter that it ends. */
  readonly chapter?: { readonly id: string; readonly showQuestions: () => void };
}

function kindOf(target: Target) {
  if (target.kind === 'activity') return kindOfActivity(target.activity);
  if (target.kind === 'questions') return undefined;

  return target.kind === 'lab' ? kindOfLab(target.lab) : target.kind;
}

export default function StepCard({ isAfterResult = false, chapter }: NextStepProps) {
  const t = useMessages(nextMessages);
  const { lengths, duration } = useMessages(catalogueMessages);
  const translate = useTranslate();
  const record = useRecord();
  const step = useStep(record);
  const member = useLive((live) => live.member);
  const graded = useSession(({ view }) => (isAfterResult ? view.labId : null));
  const awaitsMarks = useSession(({ view, trouble }) => view === EMPTY_VIEW && trouble === null && !seemsNew);
  const [lastSkip, setLastSkip] = useState<{ undo: () => void }>();
  const nextLab = step?.target.kind === 'lab' ? step.target.lab : undefined;

  useEffect(() => {
    // An earlier result stays open behind a chapter.
    if (graded && !location.hash.startsWith('#course')) recordStep(keyOf('lab', graded));
  }, [graded]);

  useEffect(() => {
    if (graded && nextLab && nextLab.id !== graded) prefetchLab(nextLab);
  }, [graded, nextLab]);

  if (awaitsMarks || record.syllabus === undefined) return <div className="next-step" aria-busy="true" />;

  const undoButton = lastSkip && (
    <button
      type="button"
      className="quiet-button"
      onClick={() => {
        lastSkip.undo();
        setLastSkip(undefined);
      }}
    >
      {t.undo}
    </button>
  );

  if (!step)
    return (
      <Frame title={t.end.title} reason={t.end.text} undo={undoButton}>
        <a className="button primary large" href="#practice">
          {t.end.action}
        </a>
      </Frame>
    );

  const { target, reason, subject, passage, alsoSkips = [] } = step;
  const exam = target.kind === 'activity' ? examIn(member, target.activity) : undefined;
  const kind = exam ? 'exam' : kindOf(target);
  const time = duration(exam?.minutes ?? target.minutes);
  const title = translate(target.title);
  const isThisChapter = chapter !== undefined && target.key === keyOf('chapter', chapter.id);
  const verb = target.isStarted || reason === 'unanswered' ? t.resume : t.start;
  const take = () => void takeStep(target, isAfterResult).catch(showError);
  const skip = () => setLastSkip({ undo: recordSkip([target.key, ...alsoSkips]) });

  // Beside a result, the reader can compare the section with what they typed.
  const readBeside = (event: MouseEvent) => {
    if (!passage || !isAfterResult) return;

    event.preventDefault();
    act.lookUp(passage.link);
  };

  return (
    <Frame
      title={title}
      undo={undoButton}
      reason={t.reasons[reason](subject ? translate(subject) : '')}
      facts={kind && time ? lengths[kind](time) : time}
      link={
        passage && (
          <a href={passage.link} onClick={readBeside}>
            {t.reread(translate(passage.chapter))}
          </a>
        )
      }
    >
      {!(graded && isWorkIn(target, graded)) && (
        <button
          type="button"
          className="button primary large"
          aria-label={isThisChapter ? undefined : `${verb}: ${title}`}
          onClick={isThisChapter ? chapter.showQuestions : take}
        >
          {isThisChapter ? t.toQuestions : verb}
        </button>
      )}
      <button type="button" className="quiet-button" onClick={skip}>
        {t.skip}
      </button>
    </Frame>
  );
}

interface FrameProps {
  readonly title: string;
  readonly reason: string;
  readonly facts?: string;
  readonly link?: ReactNode;
  readonly undo: ReactNode;
  readonly children: ReactNode;
}

function Frame({ title, reason, facts, link, undo, children }: FrameProps) {
  const { heading } = useMessages(nextMessages);

  return (
    // A result and a chapter can be open together, and two landmarks mustn't share a name.
    <fieldset className="next-step" aria-label={heading}>
      <div className="next-step-text" aria-live="polite">
        <small>
          <b>{heading}</b> {facts} {undo}
        </small>
        <strong>{title}</strong>
        <span>{reason}</span>
        {link}
      </div>
      <div className="next-step-actions">{children}</div>
    </fieldset>
  );
}
