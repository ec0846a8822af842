import { useState } from 'react';
import { useMessages } from '../../../messages';
import { askPlayback } from '../../finale/ask';
import { resultMessages } from '../messages';

/** Tries a tile's fault on the author's solution. That has to be built first, so it waits for a button. */
export function AuthorOutage({ tile }: { tile: string }) {
  const t = useMessages(resultMessages).author;
  const [outageMs, setOutageMs] = useState<number | null | 'measuring'>();

  const measure = () => {
    if (outageMs !== undefined) return;

    setOutageMs('measuring');
    // An imported lab's solution may not run at all, which is no concern of a student who has passed.
    askPlayback('authorOutage', tile).then(setOutageMs, () => setOutageMs(null));
  };

  return (
    <>
      <div className="result-links">
        <button type="button" className="quiet-button" aria-expanded={outageMs !== undefined} onClick={measure}>
          {t.compare}
        </button>
      </div>
      {outageMs === 'measuring' && <p className="goal-reason">{t.measuring}</p>}
      {outageMs === null && <p className="goal-reason">{t.unknown}</p>}
      {typeof outageMs === 'number' && (
        <p className="goal-reason">{t.back(Math.max(1, Math.round(outageMs / 1000)))}</p>
      )}
    </>
  );
}
