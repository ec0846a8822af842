import { lazy, Suspense, useEffect, useReducer, useRef } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { ChapterPage } from './ChapterPage';
import { Contents } from './Contents';
import { Glossary } from './Glossary';
import { courseMessages } from './messages';
import { useProgress } from './progress';
import { Review } from './Review';
import { goTo, PAGES, restoreScroll, useRoute } from './route';
import { Strengths } from './Strengths';
import { cancelScenarios } from './scenario-worker';
import { reviewQueue } from './statistics';
import './course.css';
import './chapter-text.css';

const ErrataPage = lazy(() => import('../errata/ErrataPage'));

/** How often to re-render, since questions can become due while the panel is open. */
const REFRESH_INTERVAL_MS = 60_000;

export default function CoursePanel() {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const { route } = useRoute();
  const progress = useProgress();
  const [, refresh] = useReducer((count: number) => count + 1, 0);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const timer = setInterval(refresh, REFRESH_INTERVAL_MS);
    return () => {
      clearInterval(timer);
      cancelScenarios();
    };
  }, []);
  // Navigation removes the focused button, so move focus to the new heading.
  useEffect(
    () => useRoute.subscribe(() => requestAnimationFrame(() => heading.current?.focus({ preventScroll: true }))),
    [],
  );
  const due = reviewQueue(progress).filter((card) => card.due <= Date.now()).length;
  const isChapter = typeof route === 'object';
  return (
    <section className="course" aria-label={t.course}>
      <nav className="course-pages" aria-label={t.course}>
        {PAGES.map((page) => (
          <button
            key={page}
            type="button"
            className="quiet-button"
            aria-current={route === page}
            onClick={() => goTo(page)}
          >
            {t.pages[page]}
            {page === 'review' && due > 0 && ` (${due})`}
          </button>
        ))}
      </nav>
      <div className="course-page" key={isChapter ? route.id : route} ref={restoreScroll}>
        <h2 ref={heading} tabIndex={-1}>
          {isChapter ? translate(route.title) : t.pages[route]}
        </h2>
        {!progress.isSaved && <p className="is-warn">{t.notKept}</p>}
        <PanelBoundary>
          <Suspense fallback={<p className="empty">{t.loading}</p>}>
            {isChapter && <ChapterPage entry={route} />}
            {route === 'contents' && <Contents />}
            {route === 'review' && <Review />}
            {route === 'strengths' && <Strengths />}
            {route === 'glossary' && <Glossary />}
            {route === 'errata' && <ErrataPage />}
          </Suspense>
        </PanelBoundary>
      </div>
    </section>
  );
}
