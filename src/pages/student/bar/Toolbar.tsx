import { lazy, Suspense } from 'react';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { stepName } from '../../shared/state/step-name';
import { useNarrow } from '../../shared/ui/use-narrow';
import { usePresenting } from '../classroom/presenting';
import { ClusterSwitcher } from '../clusters/ClusterSwitcher';
import { openFaults } from '../dock/panels';
import type { ShortcutHandlers } from '../palette/shortcuts';
import { FaultMenu } from './FaultMenu';
import { MoreMenu } from './MoreMenu';
import { LanguageMenu } from './menus';
import { PlaceLinks } from './PlaceLinks';
import { SearchButton } from './SearchButton';
import { StatusLine } from './StatusLine';

const showFaults = () => openFaults(useSession.getState().view.locked.includes('faults') ? 'stress' : 'inject');

const Presenter = lazy(() => import('../classroom/Presenter'));

export function Toolbar({ openPalette, openKeys }: ShortcutHandlers) {
  const t = useMessages();
  const undo = useSession(({ view }) => (view.playback?.isDebugging ? view.playback.undo : view.undo?.label));
  const isWatching = useSession(
    ({ view }) => view.past !== null || (view.playback !== null && !view.playback.isDebugging),
  );
  const presenting = usePresenting();
  const isCrowded = useNarrow() || presenting;
  const undoTitle = isWatching || !undo ? t.undo.leave : t.undo.what(stepName(undo, t.terminal) ?? undo);
  return (
    <>
      {!isCrowded && <PlaceLinks />}
      <Suspense>{presenting && <Presenter />}</Suspense>
      <ClusterSwitcher />
      <StatusLine />
      <div className="bar-group">
        <FaultMenu open={showFaults} />
        {(undo || isWatching) && (
          <button type="button" className="bar-button" title={`${undoTitle} (Ctrl+Shift+Z)`} onClick={act.undo}>
            {t.undo.action}
          </button>
        )}
        <SearchButton open={openPalette} />
        <LanguageMenu />
        <MoreMenu openKeys={openKeys} hasPlaces={isCrowded} />
      </div>
    </>
  );
}
