import { useState } from 'react';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { copyText } from '../../shared/terminals/clipboard';
import { Dialog } from '../../shared/ui/Dialog';
import { embeddingMessages } from './messages';
import './embedding.css';

const siteFile = (name: string) => new URL(name, location.href).href;

const elementSnippet = (run: string) =>
  `<script src="${siteFile('embed.js')}" defer></script>\n<quorate-cluster run="${run}"></quorate-cluster>`;

const iframeSnippet = (run: string) =>
  `<iframe title="Quorate" width="100%" height="720" src="${siteFile('embed.html')}#run=${run}"></iframe>`;

/** Offers the HTML that puts a shared run into another page. */
export default function Snippets({ run }: { run: string }) {
  const t = useMessages(embeddingMessages);
  const [isOpen, setIsOpen] = useState(false);
  const isImported = useSession(({ view }) => view.lab?.id.includes('@'));

  // An imported lab is in this browser's storage, which an embedded cluster can't read.
  if (isImported) return null;

  // The page in one file has no site beside it, and an LMS package, which runs in a frame, lacks these files.
  if (!document.querySelector('script[type="module"][src]') || window.frameElement) return null;

  return (
    <>
      <button type="button" className="bar-button" onClick={() => setIsOpen(true)}>
        {t.embed}
      </button>
      {isOpen && (
        <Dialog title={t.title} className="snippets" close={() => setIsOpen(false)}>
          <p>{t.intro}</p>
          <Snippet label={t.element} html={elementSnippet(run)} />
          <Snippet label={t.iframe} html={iframeSnippet(run)} />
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
