import { useTranslate } from '../../messages';
import { manualLink, translationOf, tutorialFor } from '../../shared/manual/address';
import { useSettings } from '../../shared/state/settings';
import { Brand } from '../bar/Brand';
import { LanguageMenu, ThemeMenu } from '../bar/menus';
import { PlaceLinks } from '../bar/PlaceLinks';
import { SearchButton } from '../bar/SearchButton';
import { PAGES, type PageName } from '../pages';
import { TerminalButton } from './TerminalButton';

const PARENTS: Partial<Record<PageName, PageName>> = {
  course: 'catalogue',
  finish: 'catalogue',
  session: 'catalogue',
  skills: 'catalogue',
  track: 'catalogue',
  task: 'practice',
  drill: 'practice',
  exam: 'practice',
  incident: 'sandbox',
  machines: 'sandbox',
};

export function SiteHeader({ page, openPalette }: { page: PageName; openPalette: () => void }) {
  const translate = useTranslate();
  const isForInstructors = page === 'instructors';
  const language = useSettings((settings) => settings.language);
  const tutorial = translationOf(tutorialFor(isForInstructors ? 'instructors' : 'students'), language);

  return (
    <header className="site-header">
      <Brand />
      <PlaceLinks current={PARENTS[page] ?? page} />
      <span className="bar-space" />
      <div className="site-help">
        <a className="bar-button" href="#instructors" aria-current={isForInstructors ? 'page' : undefined}>
          {translate(PAGES.instructors.title)}
        </a>
        <a
          className="bar-button"
          href={manualLink({ path: tutorial })}
          aria-current={page === 'manual' ? 'page' : undefined}
        >
          {translate(PAGES.manual.title)}
        </a>
      </div>
      <SearchButton open={openPalette} />
      <LanguageMenu />
      <ThemeMenu />
      <TerminalButton page={page} />
    </header>
  );
}
