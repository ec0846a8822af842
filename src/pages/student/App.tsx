import { lazy, Suspense, useEffect, useState, useSyncExternalStore } from 'react';
import { useMessages } from '../messages';
import { PanelBoundary } from '../shared/ui/PanelBoundary';
import { ResetDialog } from './bar/ResetDialog';
import { StatusLine } from './bar/StatusLine';
import { TopBar } from './bar/TopBar';
import { Trouble } from './bar/Trouble';
import { Dock } from './dock/Dock';
import { installShortcuts } from './palette/shortcuts';

const NarrowLayout = lazy(async () => ({ default: (await import('./dock/NarrowLayout')).NarrowLayout }));
const Palette = lazy(() => import('./palette/Palette'));
const ShortcutList = lazy(() => import('./palette/ShortcutList'));

const narrow = matchMedia('(max-width: 899px)');

function useNarrow(): boolean {
  return useSyncExternalStore(
    (changed) => {
      narrow.addEventListener('change', changed);
      return () => narrow.removeEventListener('change', changed);
    },
    () => narrow.matches,
  );
}

export function App() {
  const t = useMessages();
  const [palette, setPalette] = useState(false);
  const [keys, setKeys] = useState(false);
  const isNarrow = useNarrow();

  useEffect(() => installShortcuts({ openPalette: () => setPalette(true), openKeys: () => setKeys(true) }), []);

  return (
    <div className="app">
      <TopBar openPalette={() => setPalette(true)} openKeys={() => setKeys(true)} />
      <main className="work" aria-label={t.landmarks.work}>
        <PanelBoundary>
          <Suspense>{isNarrow ? <NarrowLayout /> : <Dock />}</Suspense>
        </PanelBoundary>
      </main>
      <StatusLine />
      <Suspense>
        {palette && <Palette close={() => setPalette(false)} />}
        {keys && <ShortcutList close={() => setKeys(false)} />}
      </Suspense>
      <ResetDialog />
      <Trouble />
    </div>
  );
}
