import { type CSSProperties, type MouseEvent, useEffect, useRef } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { afterPaint } from '../../shared/state/after-paint';
import { useSettings } from '../../shared/state/settings';
import CoursePanel from '../course/CoursePanel';
import { courseMessages } from '../course/messages';
import { useRoute } from '../course/route';
import { terminalWidth } from '../dock/screen';
import { openPalette } from '../palette/dialog';
import { SiteHeader } from '../site/SiteHeader';
import { restorePane, usePane } from './chapter-terminal';
import { keepReadingPlace } from './reading-place';
import { TerminalPane } from './TerminalPane';
import '../site/site.css';
import './article.css';

const keepPlace = (scroller: HTMLElement | null) => (scroller ? keepReadingPlace(scroller) : undefined);

/** A chapter, the contents, the glossary or the errata as a page of its own. */
export default function ArticlePage() {
  const t = useMessages(courseMessages);
  const { name } = useMessages().app;
  const translate = useTranslate();
  const { route, term } = useRoute();
  const hasPane = usePane(({ state }) => state !== 'closed');
  const paneWidth = useSettings(terminalWidth);
  /** The control in the text that was used last. */
  const control = useRef<HTMLElement>(null);

  const chapter = typeof route === 'object' ? route.id : undefined;
  const title = typeof route === 'object' ? translate(route.title) : t.pages[route];

  useEffect(() => {
    document.title = `${title} · ${name}`;
  }, [title, name]);

  useEffect(() => restorePane(chapter), [chapter]);

  useEffect(() => {
    // On a phone the pane covers the lower part of the text.
    if (hasPane) afterPaint(() => control.current?.scrollIntoView({ block: 'nearest' }));
  }, [hasPane]);

  const noteControl = ({ target }: MouseEvent) => {
    control.current = target instanceof Element ? target.closest('button') : null;
  };

  return (
    <div className="site article" style={{ '--pane-width': `${paneWidth}px` } as CSSProperties}>
      <SiteHeader page="course" openPalette={openPalette} />
      <div className="article-body">
        {chapter && <div className="article-progress" />}
        <main className="article-text" key={`${chapter ?? route}/${term}`} ref={keepPlace} onClickCapture={noteControl}>
          <h1>{t.course}</h1>
          <CoursePanel />
        </main>
        {hasPane && typeof route === 'object' && (
          <TerminalPane onClose={() => control.current?.focus({ preventScroll: true })} />
        )}
      </div>
    </div>
  );
}
