import { useMessages, useTranslate } from '../../messages';
import { TypeIcon } from '../../shared/ui/icons';
import { Brand } from '../bar/Brand';
import { LanguageMenu, ThemeMenu } from '../bar/menus';
import { SearchButton } from '../bar/SearchButton';
import { PAGES, type PageName, showWorkspace } from '../pages';
import { siteMessages } from './messages';

const SECTIONS: readonly PageName[] = ['catalogue', 'practice', 'instructors'];

export function SiteHeader({ page, openPalette }: { page: PageName; openPalette: () => void }) {
  const t = useMessages(siteMessages);
  const translate = useTranslate();
  return (
    <header className="site-header">
      <Brand />
      <nav className="site-nav" aria-label={t.sections}>
        {SECTIONS.map((name) => (
          <a key={name} href={`#${name}`} aria-current={name === page ? 'page' : undefined}>
            {translate(PAGES[name].title)}
          </a>
        ))}
      </nav>
      <span className="bar-space" />
      <SearchButton open={openPalette} />
      <LanguageMenu />
      <ThemeMenu />
      <button type="button" className="button site-workspace" onClick={showWorkspace}>
        <TypeIcon />
        {t.workspace}
      </button>
    </header>
  );
}
