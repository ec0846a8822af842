import { useState } from 'react';
import type { Omission } from '../../../engine/portfolio/collect';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { showError } from '../../shared/state/actions';
import { useClassroom } from '../classroom/classroom';
import { useName } from '../classroom/name';
import { portfolioMessages } from './messages';
import { WorkTitle } from './WorkTitle';
import './portfolio.css';

async function saveAll(): Promise<{ name: string; results: number; omitted: readonly Omission[] }> {
  const name = useName
    .getState()
    .name.trim()
    .replace(/[^\p{L}\p{N}]+/gu, '-');
  const { bytes, ...summary } = await (await import('./work')).exportWork();
  download(`${name || 'work'}-${new Date().toISOString().slice(0, 10)}.quorate.zip`, bytes, 'application/zip');
  return { name, ...summary };
}

/** Downloads the one file of all work, and says what is in it. */
export function SaveAllButton() {
  const t = useMessages(portfolioMessages);
  const isInClass = useClassroom();
  const [saved, setSaved] = useState<Awaited<ReturnType<typeof saveAll>> | 'saving' | null>(null);
  const save = async () => {
    if (saved === 'saving') return;
    setSaved('saving');
    setSaved((await saveAll().catch(showError)) ?? null);
  };
  return (
    <>
      <button type="button" className="button" onClick={() => void save()}>
        {t.save}
      </button>
      <div aria-live="polite" className="work-status">
        {saved === 'saving' && (
          <p className="status-wait">
            <span className="spinner" /> {t.saving}
          </p>
        )}
        {saved && saved !== 'saving' && (
          <>
            <p>{isInClass && !saved.name ? t.noName : t.saved(saved.results)}</p>
            {saved.omitted.map(({ lab, why }) => (
              <p key={lab} className="is-warn">
                <WorkTitle id={lab} />: {t.omitted[why]}
              </p>
            ))}
          </>
        )}
      </div>
    </>
  );
}
