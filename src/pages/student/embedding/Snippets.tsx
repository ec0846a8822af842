import { useState } from 'react';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { copyText } from '../../shared/terminals/clipboard';
import { Dialog } from '../../shared/ui/Dialog';
import { embeddingMessages } from './messages';
import './embedding.css';

const FILE_NAME = 'cluster.json.gz';

const siteFile = (name: string) => new URL(name, location.href).href;

const elementSnippet = (option: string, value: string) =>
  `<script src="${siteFile('embed.js')}" defer></script>\n<quorate-cluster ${option}="${value}"></quorate-cluster>`;

const iframeSnippet = (option: string, value: string) =>
  `<iframe title="Quorate" width="100%" height="720" src="${siteFile('embed.html')}#${option}=${value}"></iframe>`;

async function downloadCluster(): Promise<void> {
  const bytes = await engine().ask('export', null).catch(showError);
  if (bytes) download(FILE_NAME, new Uint8Array(bytes), 'application/gzip');
}

/** Offers the HTML that puts the cluster into another page: as a shared run or, where that is too long, as a file. */
export default function Snippets({ run }: { run: string | undefined }) {
  const t = useMessages(embeddingMessages);
  const [isOpen, setIsOpen] = useState(false);
  const isImported = useSession(({ view }) => view.lab?.id.includes('@'));

  // An imported lab is in this browser's storage, which an embedded cluster can't read.
  if (isImported) return null;

  // The page in one file has no site beside it, and an LMS package, which runs in a frame, lacks these files.
  if (!document.querySelector('script[type="module"][src]') || window.frameElement) return null;

  const option = run ? 'run' : 'saved';
  const value = run ?? FILE_NAME;

  return (
    <>
      <button type="button" className="bar-button" onClick={() => setIsOpen(true)}>
        {t.embed}
      </button>
      {isOpen && (
        <Dialog title={t.title} className="snippets" close={() => setIsOpen(false)}>
          <p>{run ? t.intro : t.fileIntro}</p>
          {!run && (
            <p>
              <button type="button" className="button" onClick={downloadCluster}>
                {t.download(FILE_NAME)}
              </button>
            </p>
          )}
          <Snippet label={t.element} html={elementSnippet(option, value)} />
          <Snippet label={t.iframe} html={iframeSnippet(option, value)} />
          {['localhost', '127.0.0.1', '[::1]'].includes(location.hostname) && <p>{t.local}</p>}
        </Dialog>
      )}
    </>
  );
}

function Snippet({ label, html }: { label: string; html: string }) {
  const { app } = useMessages();
  const [isCopied, setIsCopied] = useState(false);

  return (
    <fieldset>
      <legend>{label}</legend>
      <textarea readOnly rows={3} aria-label={label} value={html} onFocus={({ target }) => target.select()} />
      <button
        type="button"
        className="button"
        onClick={() => copyText(html).then(setIsCopied)}
        onBlur={() => setIsCopied(false)}
      >
        {isCopied ? app.copied : app.copy}
      </button>
    </fieldset>
  );
}
