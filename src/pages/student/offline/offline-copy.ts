import { create } from 'zustand';
import { useSession } from '../../shared/state/session';

/** All but `insecure` come from the service worker, tools/build/service-worker.js. */
export type OfflineStatus =
  { readonly state: 'downloading'; readonly percent: number } | { readonly state: 'ready' | 'failed' | 'insecure' };

/** Null until the download begins, and where an offline copy doesn't apply. */
export const useOffline = create<{ status: OfflineStatus | null }>()(() => ({ status: null }));

/** The page finishes loading first. */
const START_AFTER_MS = 5_000;
/** Repeating the request resumes a download that has failed, or whose worker the browser has stopped. */
const REPEAT_MS = 20_000;

/** Has the service worker download the page for offline use, beginning with what the open lab needs. */
export function keepOfflineCopy(): void {
  // The page in one file needs no server, and an LMS package has no service worker.
  const inLms = new URLSearchParams(location.hash.slice(1)).has('lms');
  if (!import.meta.env.PROD || location.protocol === 'file:' || inLms) return;
  if (!isSecureContext) useOffline.setState({ status: { state: 'insecure' } });
  else if ('serviceWorker' in navigator) setTimeout(start, navigator.serviceWorker.controller ? 0 : START_AFTER_MS);
}

function start(): void {
  const { serviceWorker } = navigator;
  const isReady = () => useOffline.getState().status?.state === 'ready';
  const retry = () => isReady() || void requestDownload();
  serviceWorker.addEventListener('message', ({ data }) => useOffline.setState({ status: data }));
  // After a deployment a new service worker takes over, and needs its own copy.
  serviceWorker.addEventListener('controllerchange', () => void requestDownload());
  useSession.subscribe((now, before) => now.view.lab?.id === before.view.lab?.id || retry());
  addEventListener('online', retry);
  setInterval(retry, REPEAT_MS);
  addEventListener(
    'keyup',
    ({ key }) => {
      if (key !== 'Enter' && !isReady()) serviceWorker.controller?.postMessage({ type: 'typing' });
    },
    { capture: true },
  );
  void requestDownload();
}

async function requestDownload(): Promise<void> {
  const { serviceWorker } = navigator;
  try {
    if (!serviceWorker.controller) await serviceWorker.register('./service-worker.js');
    const { active } = await serviceWorker.ready;
    active?.postMessage({ type: 'download', lab: useSession.getState().view.lab?.id ?? null });
  } catch {
    useOffline.setState({ status: { state: 'failed' } });
  }
}
