import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { sessionActions, type Trouble as TroubleState, useSession } from '../../shared/state/session';
import { Dialog } from '../../shared/ui/Dialog';
import { discardBroken, exportBroken, exportWorld } from '../backup/world-files';

const close = () => sessionActions.showTrouble(null);

/** The error dialog: what happened, whether the work is safe, and what the user can do. */
export function Trouble() {
  const trouble = useSession((session) => session.trouble);
  return trouble && <TroubleDialog trouble={trouble} />;
}

function TroubleDialog({ trouble }: { trouble: TroubleState }) {
  const t = useMessages();
  const { title, text } = {
    'broken-world': { title: t.trouble.brokenTitle, text: t.trouble.broken },
    engine: { title: t.trouble.engineTitle, text: t.trouble.engine },
    failure: { title: t.trouble.failureTitle, text: t.trouble.failure },
    import: {
      title: t.trouble.importTitle,
      text: `${t.trouble.defects[trouble.defect ?? 'shape']} ${t.trouble.import}`,
    },
  }[trouble.kind];
  return (
    <Dialog title={title} close={close} className="trouble">
      <p>{text}</p>
      <details open={trouble.kind === 'import'}>
        <summary>{t.trouble.details}</summary>
        <pre>{[trouble.message, trouble.detail].filter(Boolean).join('\n')}</pre>
      </details>
      <div className="dialog-buttons">
        {trouble.kind === 'broken-world' && (
          <>
            <button type="button" className="button" data-autofocus onClick={() => void exportBroken()}>
              {t.trouble.brokenExport}
            </button>
            <button type="button" className="button primary" onClick={() => void discardBroken()}>
              {t.trouble.brokenFresh}
            </button>
          </>
        )}
        {trouble.kind === 'failure' && (
          <>
            <button type="button" className="button" onClick={() => void exportWorld()}>
              {t.settings.export}
            </button>
            <button
              type="button"
              className="button"
              onClick={() => {
                act.undo();
                close();
              }}
            >
              {t.undo.action}
            </button>
            <button type="button" className="button primary" data-autofocus onClick={close}>
              {t.trouble.goOn}
            </button>
          </>
        )}
        {trouble.kind === 'engine' && (
          <button type="button" className="button primary" data-autofocus onClick={() => location.reload()}>
            {t.trouble.reload}
          </button>
        )}
        {trouble.kind === 'import' && (
          <button type="button" className="button primary" data-autofocus onClick={close}>
            {t.app.close}
          </button>
        )}
      </div>
    </Dialog>
  );
}
