import { useMessages } from '../../messages';
import { sessionActions, useSession } from '../../shared/state/session';
import { EvictionWarning } from '../../shared/storage/EvictionWarning';
import { Banner } from '../../shared/ui/Banner';
import { backupMessages } from './messages';
import { RecheckNotice } from './RecheckNotice';
import { exportWorld } from './world-files';

/** Says whether the work in a file that was just opened counts, and when the student needs a backup. */
export function BackupNotices() {
  const { status } = useMessages();
  const t = useMessages(backupMessages);
  const restored = useSession((session) => session.restored);
  return (
    <>
      {restored && (
        <Banner
          isWarning={restored.practice !== null || restored.endedChallenge}
          close={() => sessionActions.showRestored(null)}
        >
          {restored.practice === null ? t.restored : `${t.practice} ${t.reasons[restored.practice]}`}
          {restored.replacedWork && ` ${t.replaced}`}
          {restored.endedChallenge && ` ${t.endedChallenge}`}
        </Banner>
      )}
      <RecheckNotice />
      <EvictionWarning
        page="student"
        action={
          <button type="button" className="button primary" onClick={() => void exportWorld()}>
            {status.export}
          </button>
        }
      />
    </>
  );
}
