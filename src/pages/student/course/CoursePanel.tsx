import { Suspense, useEffect, useReducer, useRef } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { ChapterPage } from './ChapterPage';
import { Contents } from './Contents';
import { cancelFilms } from './films';
import { courseMessages } from './messages';
import { goTo, keepScroll, PAGES, usePlace } from './place';
import { useProgress } from './progress';
import { Review } from './Review';
import { Strengths } from './Strengths';
import { queueOf } from './standing';
import './course.css';

/** Questions fall due while the panel is open. */
const LOOK_EVERY_MS = 60_000;

/** The whole course: contents, chapters, review and strengths. */
export default function CoursePanel() {
  const words = useMessages(courseMessages);
  const translate = useTranslate();
  const { place } = usePlace();
  const progress = useProgress();
  const [, look] = useReducer((count: number) => count + 1, 0);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const timer = setInterval(look, LOOK_EVERY_MS);
    return () => {
      clearInterval(timer);
      cancelFilms();
    };
  }, []);
  // The button that led here is gone with its page.
  useEffect(() => usePlace.subscribe(() => requestAnimationFrame(() => heading.current?.focus())), []);
  const due = queueOf(progress).filter((card) => card.due <= Date.now()).length;
  const isChapter = typeof place === 'object';
  return (
    <section className="course" aria-label={words.course}>
      <nav className="course-pages" aria-label={words.course}>
        {PAGES.map((page) => (
          <button
            key={page}
            type="button"
            className="quiet-button"
            aria-current={place === page}
            onClick={() => goTo(page)}
          >
            {words.pages[page]}
            {page === 'review' && due > 0 && ` (${due})`}
          </button>
        ))}
      </nav>
      <div className="course-page" key={isChapter ? place.id : place} ref={keepScroll}>
        <h2 ref={heading} tabIndex={-1}>
          {isChapter ? translate(place.title) : words.pages[place]}
        </h2>
        {!progress.isKept && <p className="is-warn">{words.notKept}</p>}
        <PanelBoundary>
          <Suspense fallback={<p className="empty">{words.loading}</p>}>
            {isChapter && <ChapterPage entry={place} />}
            {place === 'contents' && <Contents />}
            {place === 'review' && <Review />}
            {place === 'strengths' && <Strengths />}
          </Suspense>
        </PanelBoundary>
      </div>
    </section>
  );
}
