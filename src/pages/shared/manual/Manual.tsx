import './manual-page.css';
import { type MouseEvent, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import { create } from 'zustand';
import { useMessages } from '../../messages';
import { useSettings } from '../state/settings';
import { Dialog } from '../ui/Dialog';
import { manualMessages } from './messages';
import { FIRST_PAGE, inLanguage, isTranslation, languageOf, PAGES, type Reader, titleOf, tutorialFor } from './pages';
import { renderPage } from './render';

/** The places visited, as `PATH#ANCHOR`, the current one last. It outlives the dialog, so that the manual reopens where it was. */
const useTrail = create<{ places: readonly string[] }>(() => ({ places: [FIRST_PAGE] }));

const visit = (place: string) => useTrail.setState(({ places }) => ({ places: [...places, place] }));
const goBack = () => useTrail.setState(({ places }) => ({ places: places.slice(0, -1) }));

const isGuide = (path: string) => path.startsWith('docs/instructors/');
const isForStudents = (path: string) => path.startsWith('docs/students/');
const TUTORIALS = [tutorialFor('students'), tutorialFor('instructors')];
const OTHER_PAGES = [...new Set([FIRST_PAGE, ...PAGES.keys()])].filter(
  (path) => !isTranslation(path) && !TUTORIALS.includes(path),
);
const STUDENT_PAGES = OTHER_PAGES.filter(isForStudents);
const GUIDES = OTHER_PAGES.filter(isGuide);
const REFERENCE = OTHER_PAGES.filter((path) => !isGuide(path) && !isForStudents(path));

function followLink(event: MouseEvent): void {
  const place = event.target instanceof Element && event.target.closest('a')?.dataset.place;
  if (!place) return;
  event.preventDefault();
  visit(place);
}

interface Props {
  readonly tutorial?: Reader;
  /** The path of the English page to open, if it isn't a tutorial. */
  readonly page?: string;
  readonly close: () => void;
}

export default function Manual({ tutorial, page = tutorial && tutorialFor(tutorial), close }: Props) {
  const t = useMessages(manualMessages);
  const language = useSettings((settings) => settings.language);
  useLayoutEffect(() => {
    if (page) useTrail.setState({ places: [inLanguage(page, language)] });
  }, [page, language]);

  const places = useTrail((trail) => trail.places);
  const [path = FIRST_PAGE] = places.at(-1)?.split('#') ?? [];
  const html = useMemo(() => ({ __html: renderPage(path) }), [path]);
  const article = useRef<HTMLElement>(null);
  useEffect(() => {
    const anchor = places.at(-1)?.split('#')[1];
    const heading = article.current?.querySelector<HTMLElement>(anchor ? `[data-anchor="${anchor}"]` : 'h1');
    // The keyboard continues from the heading, as after a link within a web page.
    heading?.focus({ preventScroll: true });
    heading?.scrollIntoView({ block: 'start' });
  }, [places]);
  return (
    <Dialog title={t.title} close={close} className="manual">
      <div className="manual-columns">
        <nav aria-label={t.contents}>
          <button type="button" className="button" disabled={places.length < 2} onClick={goBack}>
            {t.back}
          </button>
          <PageList title={t.tutorials} paths={TUTORIALS.map((each) => inLanguage(each, language))} current={path} />
          <PageList title={t.students} paths={STUDENT_PAGES.map((each) => inLanguage(each, language))} current={path} />
          <PageList title={t.guides} paths={GUIDES} current={path} />
          <PageList title={t.reference} paths={REFERENCE.map((each) => inLanguage(each, language))} current={path} />
        </nav>
        {/* biome-ignore lint/a11y/useKeyWithClickEvents: links make a click of Enter */}
        <article
          ref={article}
          className="prose"
          lang={languageOf(path)}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a page without links must scroll by keyboard too
          tabIndex={0}
          onClick={followLink}
          // biome-ignore lint/security/noDangerouslySetInnerHtml: markdown-it escapes raw HTML
          dangerouslySetInnerHTML={html}
        />
      </div>
    </Dialog>
  );
}

function PageList({ title, paths, current }: { title: string; paths: readonly string[]; current: string }) {
  return (
    <>
      <h3>{title}</h3>
      <ul>
        {paths.map((path) => (
          <li key={path} lang={languageOf(path)}>
            <button type="button" aria-current={path === current && 'page'} onClick={() => visit(path)}>
              {titleOf(path)}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
