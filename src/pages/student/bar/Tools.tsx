import { lazy, Suspense } from 'react';
import { usePresenting } from '../../class/student/presenting';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { SearchIcon, UndoIcon } from '../../shared/ui/icons';
import { ForeignLabs } from '../lab/ForeignLabs';
import type { PageKeys } from '../palette/keys';
import { Clock } from './Clock';
import { FaultMenu } from './FaultMenu';
import { GoMenu, LanguageMenu, LayoutMenu, MoreMenu, ThemeMenu } from './menus';

const Presenter = lazy(() => import('../../class/student/Presenter'));

/** Clock, undo, faults, layout, language, theme. */
export function Tools({ openPalette, openKeys }: PageKeys) {
  const words = useMessages();
  const undo = useSession((session) => session.view.undo);
  const presenting = usePresenting();
  const undoTitle = undo ? words.undo.what(undo.label) : words.undo.nothing;
  return (
    <>
      <Clock />
      <Suspense>{presenting && <Presenter />}</Suspense>
      <ForeignLabs />
      <div className="bar-group">
        <button
          type="button"
          className="bar-button"
          disabled={!undo}
          title={`${undoTitle} (Ctrl+Shift+Z)`}
          onClick={act.undo}
        >
          <UndoIcon />
          <span className="wide-only">{words.undo.action}</span>
        </button>
        <FaultMenu />
        <GoMenu />
      </div>
      <span className="bar-space" />
      <button
        type="button"
        className="bar-button palette-button"
        title={`${words.palette.open} (Ctrl+K)`}
        onClick={openPalette}
      >
        <SearchIcon />
        <span className="wide-only">{words.palette.open}</span>
        <kbd className="wide-only">Ctrl K</kbd>
      </button>
      <div className="bar-group">
        <LayoutMenu />
        <LanguageMenu />
        <ThemeMenu />
        <MoreMenu openKeys={openKeys} />
      </div>
    </>
  );
}
