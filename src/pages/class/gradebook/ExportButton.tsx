import { useEffect, useEffectEvent, useState } from 'react';
import type { Gap } from '../../../classroom/gradebook/gradebook';
import { useMessages } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { SECRET } from '../live/secret';
import { classMessages } from '../messages';
import { isReadingFiles } from '../result-files';

const CHECK_MS = 250;

interface Props {
  /** What keeps the grades from being final, besides files and the class server. */
  readonly outstanding: () => { readonly waiting: number; readonly isReading?: boolean };
  /** Saves the grades as they are now. */
  readonly save: (gap?: Gap) => void;
}

interface Wait {
  readonly waiting: number;
  readonly gap?: Gap;
}

/** Exports once everything that was handed in is graded. The instructor may choose not to wait. */
export function ExportButton({ outstanding, save }: Props) {
  const { app } = useMessages();
  const words = useMessages(classMessages);
  const [wait, setWait] = useState<Wait | null>(null);
  const close = () => setWait(null);

  const look = async (): Promise<Wait> => {
    const onServer = SECRET ? (await import('../live/connection')).serverGap() : undefined;
    const { waiting, isReading } = outstanding();
    return { waiting, gap: isReading || isReadingFiles() ? 'unread' : onServer };
  };
  const saveOrWait = (now: Wait) => {
    if (now.waiting > 0 || now.gap) return setWait(now);
    close();
    save();
  };
  const check = useEffectEvent(async (isWanted: () => boolean) => {
    const now = await look();
    if (isWanted()) saveOrWait(now);
  });
  useEffect(() => {
    if (!wait) return;
    let isWanted = true;
    const timer = setTimeout(() => check(() => isWanted), CHECK_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [wait]);
  const saveNow = async () => {
    close();
    save((await look()).gap);
  };

  return (
    <>
      <button type="button" className="button primary" onClick={() => void look().then(saveOrWait)}>
        {words.csv}
      </button>
      {wait && (
        <Dialog title={words.csv} close={close}>
          <p role="status" className="status-wait">
            <span className="spinner" /> {wait.gap ? words.export[wait.gap] : words.toGrade(wait.waiting)}
          </p>
          <p>{words.export.about}</p>
          <div className="dialog-buttons">
            <button type="button" className="button" onClick={close}>
              {app.cancel}
            </button>
            <button type="button" className="button" onClick={() => void saveNow()}>
              {words.export.now}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}
