import { useEffect } from 'react';
import type { Transfer } from '../../../engine/terminals/transfer-types';
import { useMessages } from '../../messages';
import { Dialog } from '../ui/Dialog';
import { DownloadDialog } from './DownloadDialog';
import { transferMessages } from './messages';
import { type TransferDisplay, useTransfer } from './state';
import { targetOf } from './target';
import './transfer.css';

const NOTICE_MS = 10_000;

const placeOf = ({ machine, path }: Transfer) => (machine && path.startsWith('/') ? `${machine}:${path}` : path);

const hide = () => useTransfer.setState({ shown: null });

/** The dialogs and the notice of a terminal's file transfers. */
export default function TransferView() {
  const t = useMessages(transferMessages);
  const { shown } = useTransfer();
  if (!shown) return null;
  const close = () => {
    hide();
    targetOf(shown.machine).focus();
  };
  if (shown.kind === 'download') return <DownloadDialog machine={shown.machine} close={close} />;
  if (shown.kind === 'uploaded') return <Uploaded shown={shown} close={close} />;
  return (
    <Dialog title={t.replaceTitle} close={() => shown.answer(false)}>
      <p className="transfer-text">{t.replaceText(placeOf(shown.file))}</p>
      <div className="dialog-buttons">
        <button type="button" className="button" data-autofocus onClick={() => shown.answer(false)}>
          {t.keep}
        </button>
        <button type="button" className="button primary" onClick={() => shown.answer(true)}>
          {t.replace}
        </button>
      </div>
    </Dialog>
  );
}

function Uploaded({ shown, close }: { shown: Extract<TransferDisplay, { kind: 'uploaded' }>; close: () => void }) {
  const t = useMessages(transferMessages);
  const { files, openInstead } = shown;
  const done = files.filter(({ problem }) => problem === null);
  const isComplete = done.length === files.length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each upload gets the full time
  useEffect(() => {
    if (!isComplete) return;
    const timer = setTimeout(hide, NOTICE_MS);
    return () => clearTimeout(timer);
  }, [shown, isComplete]);
  const uploaded = t.uploaded(done.map(placeOf).join(', '));
  const open = () => {
    hide();
    openInstead?.();
  };
  const offer = openInstead && (
    <button type="button" className="button" onClick={open}>
      {t.openInstead}
    </button>
  );
  if (isComplete)
    return (
      <div className="transfer-notice" role="status">
        <span className="transfer-text">{uploaded}</span>
        {offer}
      </div>
    );
  return (
    <Dialog title={t.notUploaded} close={close}>
      {files.map(
        (file) =>
          file.problem && (
            <p className="transfer-text" key={file.path}>
              <code>{placeOf(file)}</code>: {t.problem[file.problem]}
            </p>
          ),
      )}
      {done.length > 0 && <p className="transfer-text">{uploaded}</p>}
      {offer && <div className="dialog-buttons">{offer}</div>}
    </Dialog>
  );
}
