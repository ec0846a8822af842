import { lazy, Suspense, useEffect, useState, useSyncExternalStore } from 'react';
import { useMessages } from '../messages';
import { PanelBoundary } from '../shared/ui/PanelBoundary';
import { TopBar } from './bar/TopBar';
import { Dock } from './dock/Dock';
import { listenForKeys } from './palette/keys';

const SmallPage = lazy(async () => ({ default: (await import('./dock/SmallPage')).SmallPage }));
const StatusLine = lazy(async () => ({ default: (await import('./bar/StatusLine')).StatusLine }));
const Questions = lazy(async () => ({ default: (await import('./bar/Questions')).Questions }));
const Trouble = lazy(async () => ({ default: (await import('./bar/Trouble')).Trouble }));
const Palette = lazy(() => import('./palette/Palette'));
const KeyList = lazy(() => import('./palette/KeyList'));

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

/** The whole page. */
export function App() {
  const words = useMessages();
  const [palette, setPalette] = useState(false);
  const [keys, setKeys] = useState(false);
  const isNarrow = useNarrow();

  useEffect(() => listenForKeys({ openPalette: () => setPalette(true), openKeys: () => setKeys(true) }), []);

  return (
    <div className="app">
      <TopBar openPalette={() => setPalette(true)} openKeys={() => setKeys(true)} />
      <main className="work" aria-label={words.landmarks.work}>
        <PanelBoundary>
          <Suspense>{isNarrow ? <SmallPage /> : <Dock />}</Suspense>
        </PanelBoundary>
      </main>
      <Suspense fallback={<footer className="status-line" />}>
        <StatusLine />
      </Suspense>
      <Suspense>
        {palette && <Palette close={() => setPalette(false)} />}
        {keys && <KeyList close={() => setKeys(false)} />}
      </Suspense>
      <Suspense>
        <Questions />
        <Trouble />
      </Suspense>
    </div>
  );
}
