import { useMessages } from '../../messages';
import { sessionActions, useSession } from '../../shared/state/session';
import { exportWorld } from '../backup/world-files';
import '../../shared/ui/banners.css';

/** Below the workspace, and only while there is one: the latest notice, and the reason why work isn't saved. */
export function Notices() {
  const t = useMessages().status;
  const notice = useSession((session) => session.notice);
  const { reason, file } = useSession(({ view }) => view.saving);
  const mayExport = useSession(({ view }) => view.policy.offersCopies);

  return (
    <>
      {notice && (
        <button type="button" className="status-notice" onClick={() => sessionActions.showNotice(null)}>
          <span role="status">{notice()}</span> <span aria-hidden="true">×</span>
        </button>
      )}
      {reason !== null && (
        <div className="page-banner" role="alert">
          <p>
            {t.savingOff[reason]} {file && t.largestFile(`${file.machine}:${file.path}`, file.megabytes)}
          </p>
          {mayExport && (
            <button type="button" className="button" onClick={() => void exportWorld()}>
              {t.export}
            </button>
          )}
        </div>
      )}
    </>
  );
}
