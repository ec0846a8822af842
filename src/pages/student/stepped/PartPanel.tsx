import { steppedLabs } from 'virtual:labs';
import { type ReactNode, useEffect, useState } from 'react';
import { isBegun, latestPart } from '../../../engine/steps/whereabouts';
import type { Part } from '../../../lab/steps/outline';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { isCarriedOn } from '../../shared/state/entry';
import { useSession } from '../../shared/state/session';
import { recordStep } from '../course/progress';
import { LabMenu } from '../lab/LabMenu';
import { focusColumn } from '../lab/scrolling';
import { keyOf } from '../path/items';
import { CatchUpDialog } from './CatchUpDialog';
import { CourseProgress } from './CourseProgress';
import { EditionNote } from './EditionNote';
import { useEditionItems } from './editions';
import { GoOnDialog } from './GoOnDialog';
import { steppedMessages } from './messages';
import { PartReader } from './PartReader';
import { closeRefusal } from './refusal-state';
import { useQuestion } from './state';
import styles from './stepped.module.css';
import { useParts } from './use-parts';

interface Props {
  readonly part: Part;
  /** The part's own text, goals and result. */
  readonly children: ReactNode;
}

/** The column of a lab with steps. Its tabs only change what is read, and never the machines. */
export default function PartPanel({ part, children }: Props) {
  const t = useMessages(steppedMessages);
  const translate = useTranslate();
  const parts = useParts(part);
  const editions = useEditionItems(part);
  const question = useQuestion((state) => state.question);
  const [shown, setShown] = useState(part.kind);

  const ofStep = parts.filter(({ step }) => step === part.step);
  const other = ofStep.find(({ id }) => id !== part.id);

  const show = (kind: Part['kind']) => {
    closeRefusal();
    setShown(kind);
  };

  useEffect(() => recordStep(keyOf('lab', part.of)), [part.of]);

  // The button that led here has gone with the part before.
  useEffect(() => {
    if (document.activeElement === document.body && isCarriedOn()) focusColumn();
  }, []);

  return (
    <>
      <header className="lab-header">
        <LabMenu courseTitle={steppedLabs.find(({ id }) => id === part.of)?.title} editions={editions} />
      </header>
      <CourseProgress part={part} />
      <div className={styles.head}>
        <EditionNote part={part} />
        <EarlierNote part={part} />
        <h2>{translate(part.title)}</h2>
        <fieldset className={styles.tabs} aria-label={t.parts}>
          {ofStep.map(({ kind }) => (
            <button key={kind} type="button" aria-pressed={kind === shown} onClick={() => show(kind)}>
              {t.kinds[kind]}
            </button>
          ))}
        </fieldset>
      </div>
      <div className={`lab-view ${styles.text}`} hidden={shown !== part.kind}>
        {children}
      </div>
      {other && <PartReader part={other} isShown={shown === other.kind} close={() => setShown(part.kind)} />}
      {question?.kind === 'goOn' && <GoOnDialog {...question} />}
      {question?.kind === 'catchUp' && <CatchUpDialog {...question} from={part} />}
    </>
  );
}

function EarlierNote({ part }: { part: Part }) {
  const t = useMessages(steppedMessages);
  const translate = useTranslate();
  const marks = useSession(({ view }) => view.marks);
  const latest = latestPart(useParts(part), marks, 'begunAt');
  if (!latest || latest.id === part.id || !isBegun(part, marks)) return null;

  return (
    <p className={`attempt-note ${styles.earlier}`} role="status">
      {t.earlier}{' '}
      <button type="button" className="quiet-button" onClick={() => void act.openLab(latest.id)}>
        {t.toLatest(t.quotedPart[latest.kind](translate(latest.title)))}
      </button>
    </p>
  );
}
