import { activityText, sightingText } from '../../../search/progress';
import { searchMessages } from '../../../search/report-messages';
import { useMessages, useTranslate } from '../../messages';
import { stressMessages } from './messages';
import { SearchFindingItem } from './SearchFindingItem';
import { cancelSearch, runSearch, useSearch } from './search-state';

export function SearchButton() {
  const t = useMessages(searchMessages);
  const isRunning = useSearch(({ phase }) => phase === 'running');
  return (
    <button
      type="button"
      className="button"
      title={t.explained}
      onClick={isRunning ? cancelSearch : () => void runSearch()}
    >
      {isRunning ? t.cancel : t.run}
    </button>
  );
}

/** It changes many times a second, so it stays out of the status that screen readers announce. */
function RunningSearch() {
  const translate = useTranslate();
  const { activity, coverage, minutes, isCancelled } = useSearch();
  if (!activity || !coverage) return null;

  const isTrying = coverage.schedules < coverage.budget && !isCancelled;
  return (
    <>
      {activity.sightings.map((sighting) => (
        <p key={sighting.harm.kind}>{translate(sightingText(sighting))}</p>
      ))}
      {isTrying && <p className="stress-note">{translate(activityText(activity, minutes))}</p>}
    </>
  );
}

/** The progress of the latest search, and then what it found and covered. */
export function SearchResults({ hidesCauses }: { hidesCauses: boolean }) {
  const t = useMessages(searchMessages);
  const common = useMessages(stressMessages);
  const { phase, world, coverage, findings, error, isCancelled } = useSearch();
  if (phase === 'idle') return null;

  const status = () => {
    if (error !== null) return common.failed(error);
    if (phase === 'cancelled' || isCancelled) return `${t.cancelled} ${coverage ? t.progress(coverage) : ''}`;
    if (!coverage) return common.preparing;
    if (phase === 'running') return coverage.schedules < coverage.budget ? t.progress(coverage) : t.explaining;
    return coverage.schedules === 0 ? common.noCluster : t.total(coverage.schedules, findings.length);
  };

  return (
    <section className="stress-details stress-search" aria-label={t.heading} data-phase={phase}>
      <h2>{t.heading}</h2>
      <p className="stress-note">{t.explained}</p>
      <p className="stress-status" role="status" aria-busy={phase === 'running'}>
        {status()}
      </p>
      {phase === 'running' && <progress aria-label={t.heading} value={coverage?.schedules} max={coverage?.budget} />}
      {phase === 'running' && <RunningSearch />}
      {world && coverage && coverage.schedules > 0 && (
        <>
          <ul className="stress-findings">
            {findings.map((finding) => (
              <SearchFindingItem
                key={finding.harm.kind + JSON.stringify(finding.schedule)}
                world={world}
                finding={finding}
                hidesCause={hidesCauses}
              />
            ))}
          </ul>
          <p className="stress-note">{t.covered(coverage).join(' ')}</p>
          <button type="button" className="button" onClick={() => void runSearch(10 * coverage.budget)}>
            {t.further}
          </button>
        </>
      )}
    </section>
  );
}
