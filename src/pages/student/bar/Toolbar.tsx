import { lazy, Suspense } from 'react';
import { entryOf } from '../../../kernel/records';
import { usePresenting } from '../../class/student/presenting';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { UndoIcon } from '../../shared/ui/icons';
import { useNarrow } from '../../shared/ui/use-narrow';
import { openFaults } from '../dock/panels';
import { PAGES } from '../pages';
import type { ShortcutHandlers } from '../palette/shortcuts';
import { Clock } from './Clock';
import { FaultMenu } from './FaultMenu';
import { MoreMenu } from './MoreMenu';
import { LanguageMenu } from './menus';
import { SearchButton } from './SearchButton';

const showFaults = () => openFaults(useSession.getState().view.locked.includes('faults') ? 'stress' : 'inject');

const Presenter = lazy(() => import('../../class/student/Presenter'));

export function Toolbar({ openPalette, openKeys }: ShortcutHandlers) {
  const t = useMessages();
  const undo = useSession((session) => session.view.undo);
  const presenting = usePresenting();
  const isNarrow = useNarrow();
  const translate = useTranslate();
  const undoTitle = undo ? t.undo.what(entryOf(t.terminal.steps, undo.label) ?? undo.label) : t.undo.nothing;
  return (
    <>
      <Clock />
      <Suspense>{presenting && <Presenter />}</Suspense>
      <div className="bar-group">
        <button
          type="button"
          className="bar-button"
          disabled={!undo}
          aria-label={t.undo.action}
          title={`${undoTitle} (Ctrl+Shift+Z)`}
          onClick={act.undo}
        >
          <UndoIcon />
          <span className="wide-only">{t.undo.action}</span>
        </button>
        <FaultMenu open={showFaults} />
      </div>
      <span className="bar-space" />
      {!isNarrow && (
        <div className="bar-group">
          {(['catalogue', 'practice'] as const).map((page) => (
            <a key={page} className="bar-button" href={`#${page}`}>
              {translate(PAGES[page].title)}
            </a>
          ))}
        </div>
      )}
      <SearchButton open={openPalette} />
      <div className="bar-group">
        <LanguageMenu />
        <MoreMenu openKeys={openKeys} />
      </div>
    </>
  );
}
