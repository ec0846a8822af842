import { useMessages } from '../../messages';
import { Dialog } from '../ui/Dialog';

/**
 * Confirms a multi-line paste. If the clipboard cannot be read (`text` is empty), offers a field to paste into instead.
 */
export function PasteDialog({ text, onClose }: { text: string; onClose: (text: string | null) => void }) {
  const t = useMessages();
  if (text === '') {
    return (
      <Dialog title={t.terminal.paste} close={() => onClose(null)}>
        <p>{t.terminal.pasteField}</p>
        <textarea
          className="paste-preview"
          data-autofocus
          aria-label={t.terminal.paste}
          onPaste={(event) => {
            event.preventDefault();
            onClose(event.clipboardData.getData('text/plain'));
          }}
        />
      </Dialog>
    );
  }
  const lines = text.replace(/[\r\n]+$/, '').split(/\r\n|\r|\n/);
  return (
    <Dialog title={t.terminal.pasteTitle} close={() => onClose(null)}>
      <p>{t.terminal.pasteText(lines.length)}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long text must be scrollable by keyboard */}
      <pre className="paste-preview" tabIndex={0}>
        {lines.join('\n')}
      </pre>
      <div className="dialog-buttons">
        <button type="button" className="button" onClick={() => onClose(null)}>
          {t.app.cancel}
        </button>
        <button type="button" className="button primary" data-autofocus onClick={() => onClose(text)}>
          {t.terminal.paste}
        </button>
      </div>
    </Dialog>
  );
}
