import { type DownloadState, downloads } from '../../../engine/downloads/status';
import { isOutdated } from './deployment';
import { downloadMessages } from './messages';

/** An engine whose own code is missing never answers. */
const PREPARE_MS = 5_000;

let prepareReload: () => Promise<void> = async () => {};
let isWorkKept = () => true;

/** Sets what must be done before the banner's button reloads the page, and how to tell that saving works. */
export function beforeReload(prepare: () => Promise<void>, canSave = () => true): void {
  isWorkKept = canSave;
  prepareReload = prepare;
}

/** Says why the page is waiting. It uses no React, which may be among the chunks that are missing. */
export function showDownloadBanner(): void {
  const banner = document.createElement('div');
  banner.className = 'download-banner';
  banner.setAttribute('role', 'alert');
  let outdated = false;
  let checking = false;

  const render = () => {
    const { state } = downloads;
    if (state === 'ok') return banner.remove();
    const kind = state === 'slow' ? state : outdated ? 'outdated' : 'offline';
    const messages = downloadMessages[document.documentElement.lang === 'ko' ? 'ko' : 'en'];
    const text = kind === 'outdated' && !isWorkKept() ? messages.outdatedUnsaved : messages[kind];
    // Screen readers would repeat the alert at every retry.
    if (banner.firstChild?.textContent !== text) {
      banner.dataset.state = kind;
      banner.replaceChildren(text, ...(kind === 'outdated' ? [reloadButton(messages.reload)] : []));
    }
    if (banner.isConnected) return;
    // index.html shows a note of its own if a script of the first load fails.
    document.querySelector('.download-banner')?.remove();
    document.body.append(banner);
  };

  const checkVersion = async (state: DownloadState) => {
    if (state === 'ok') outdated = false;
    if (state !== 'missing' || outdated || checking) return;
    checking = true;
    outdated = await isOutdated();
    checking = false;
    render();
  };

  downloads.subscribe((state) => {
    void checkVersion(state);
    render();
  });
}

function reloadButton(label: string): HTMLButtonElement {
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: label });
  button.className = 'button primary';
  button.onclick = () => {
    const timeout = new Promise((resolve) => setTimeout(resolve, PREPARE_MS));
    void Promise.race([prepareReload(), timeout]).finally(() => location.reload());
  };
  return button;
}
