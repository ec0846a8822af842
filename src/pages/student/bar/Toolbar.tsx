import { lazy, Suspense } from 'react';
import { useSession } from '../../shared/state/session';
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
import { UndoButtons } from './UndoButtons';

const showFaults = () => openFaults(useSession.getState().view.locked.includes('faults') ? 'stress' : 'inject');

const Presenter = lazy(() => import('../classroom/Presenter'));

export function Toolbar({ openPalette, openKeys }: ShortcutHandlers) {
  const presenting = usePresenting();
  const isCrowded = useNarrow() || presenting;
  return (
    <>
      {!isCrowded && <PlaceLinks />}
      <Suspense>{presenting && <Presenter />}</Suspense>
      <ClusterSwitcher />
      <StatusLine />
      <div className="bar-group">
        <FaultMenu open={showFaults} />
        <UndoButtons />
        <SearchButton open={openPalette} />
        <LanguageMenu />
        <MoreMenu openKeys={openKeys} hasPlaces={isCrowded} />
      </div>
    </>
  );
}
