import './manual-page.css';
import { useEffect, useMemo, useRef } from 'react';
import { useMessages } from '../../messages';
import { useSettings } from '../state/settings';
import { FIRST_PAGE, manualLink, placeIn, tutorialFor, useFragment, withoutManual } from './address';
import { manualMessages } from './messages';
import { inLanguage, isTranslation, languageOf, PAGES, titleOf } from './pages';
import { renderPage } from './render';

const isGuide = (path: string) => path.startsWith('docs/instructors/');
const isForStudents = (path: string) => path.startsWith('docs/students/');
const TUTORIALS = [tutorialFor('students'), tutorialFor('instructors')];
const OTHER_PAGES = [...new Set([FIRST_PAGE, ...PAGES.keys()])].filter(
  (path) => !isTranslation(path) && !TUTORIALS.includes(path),
);
const STUDENT_PAGES = OTHER_PAGES.filter(isForStudents);
const GUIDES = OTHER_PAGES.filter(isGuide);
const REFERENCE = OTHER_PAGES.filter((path) => !isGuide(path) && !isForStudents(path));

/** The page of the manual that the address names, beside the list of all pages. */
export default function Manual() {
  const t = useMessages(manualMessages);
  const fragment = useFragment();
  const beside = withoutManual(fragment);
  const { path, section } = placeIn(fragment) ?? { path: FIRST_PAGE };
  const html = useMemo(() => ({ __html: renderPage(path, beside) }), [path, beside]);
  const root = useRef<HTMLDivElement>(null);

  // biome-ignore lint/correctness/useExhaustiveDependencies: runs for each new page
  useEffect(() => {
    const headings = [...(root.current?.querySelectorAll<HTMLElement>('h1, [data-anchor]') ?? [])];
    const heading = headings.find(({ dataset }) => dataset.anchor === section) ?? headings[0];

    // The keyboard continues from the heading, as after a link within a web page. A page's frame takes the focus first.
    const request = requestAnimationFrame(() => {
      heading?.focus({ preventScroll: true });
      heading?.scrollIntoView({ block: 'start' });
    });
    return () => cancelAnimationFrame(request);
  }, [path, section]);

  return (
    <div ref={root} className="manual">
      <nav aria-label={t.contents}>
        <PageList title={t.tutorials} paths={TUTORIALS} current={path} beside={beside} />
        <PageList title={t.students} paths={STUDENT_PAGES} current={path} beside={beside} />
        <PageList title={t.guides} paths={GUIDES} current={path} beside={beside} />
        <PageList title={t.reference} paths={REFERENCE} current={path} beside={beside} />
      </nav>

      {PAGES.has(path) ? (
        <article
          className="prose"
          lang={languageOf(path)}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a page without links must scroll by keyboard too
          tabIndex={0}
          // biome-ignore lint/security/noDangerouslySetInnerHtml: markdown-it escapes raw HTML
          dangerouslySetInnerHTML={html}
        />
      ) : (
        <div className="prose">
          <h1 tabIndex={-1}>{t.noSuchPage}</h1>
        </div>
      )}
    </div>
  );
}

interface PageListProps {
  readonly title: string;
  /** Of the English pages. */
  readonly paths: readonly string[];
  readonly current: string;
  readonly beside: string;
}

function PageList({ title, paths, current, beside }: PageListProps) {
  const language = useSettings((settings) => settings.language);

  return (
    <>
      <h2>{title}</h2>
      <ul>
        {paths
          .map((path) => inLanguage(path, language))
          .map((path) => (
            <li key={path} lang={languageOf(path)}>
              <a href={manualLink({ path }, beside)} aria-current={path === current && 'page'}>
                {titleOf(path)}
              </a>
            </li>
          ))}
      </ul>
    </>
  );
}
