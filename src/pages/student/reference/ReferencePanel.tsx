import { type KeyboardEvent, lazy, Suspense } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { EXTRAS } from '../dock/extras';
import { referenceMessages } from './messages';
import styles from './reference.module.css';
import { leaveReference, useReference } from './state';

const LabReference = lazy(() => import('./LabReference'));
const CourseReference = lazy(() => import('./CourseReference'));

/** The dock shows a new panel a frame after mounting it. */
const focusSoon = (element: HTMLElement | null) => void requestAnimationFrame(() => element?.focus());

function closeByKey(event: KeyboardEvent): void {
  if (event.key !== 'Escape') return;
  leaveReference();
  act.showTerminal(useSession.getState().activeMachine);
}

/** What is looked up, beside the running lab. */
export default function ReferencePanel() {
  const t = useMessages(referenceMessages);
  const title = useTranslate()(EXTRAS.reference.title);
  const link = useReference((state) => state.link);
  if (link === null) return null;
  const address = new URLSearchParams(link.slice(1));
  const [lab, course] = [address.get('lab'), address.get('course') ?? ''];
  return (
    <div className={styles.panel}>
      <section
        key={link}
        ref={focusSoon}
        className={styles.text}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
        tabIndex={0}
        aria-label={title}
        onKeyDown={closeByKey}
      >
        <PanelBoundary>
          <Suspense fallback={<p className="empty">{t.loading}</p>}>
            {lab === null ? <CourseReference place={course} /> : <LabReference id={lab} />}
          </Suspense>
        </PanelBoundary>
      </section>
      {!course.startsWith('glossary') && (
        <p className={styles.footer}>
          {t.keepsRunning} <a href={link}>{lab === null ? t.openChapter : t.openLab}</a>
        </p>
      )}
    </div>
  );
}
