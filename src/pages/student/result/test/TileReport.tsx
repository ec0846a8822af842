import { useEffect, useRef } from 'react';
import type { ExamResult } from '../../../../engine/ports';
import type { LabView } from '../../../../engine/view';
import type { TestTile } from '../../../../views/tiles/tile-view';
import { useMessages } from '../../../messages';
import { act } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { reveal } from '../../lab/scrolling';
import { resultMessages } from '../messages';
import { AuthorOutage } from './AuthorOutage';
import { useChosenTile } from './chosen-tile';
import { FailedTrial, PassedTrial } from './TrialReport';

/**
 * The first failure, until a card tells of one. The others stay on their tiles, or the pane would say the same twice.
 * One that can be watched comes first, and one without a verdict last.
 */
function unexplained(tiles: readonly TestTile[], { hints }: LabView): TestTile | undefined {
  const isExplained = (id: string) => hints.some(({ trials }) => trials?.includes(id));
  const open = tiles.filter(({ failures }) => failures.length > 0);
  if (open.some(({ failures }) => failures.some(isExplained))) return undefined;

  const crosses = open.filter(({ state }) => state === 'failed');

  return crosses.find(({ played }) => played) ?? crosses[0] ?? open[0];
}

/** What the trials behind the chosen tile have checked and seen. */
export function TileReport({ lab, result }: { lab: LabView; result: ExamResult }) {
  const t = useMessages(resultMessages);
  const chosen = useChosenTile(({ id }) => id);
  const isStored = useSession(({ exam }) => exam === null);
  const isPlaying = useSession(({ view }) => Boolean(view.playback));
  const report = useRef<HTMLDivElement>(null);

  useEffect(() => {
    if (chosen !== null) reveal(report.current);
  }, [chosen]);

  const tiles = result.tiles ?? [];
  // While a goal is open, its card is the explanation.
  const tile = tiles.find(({ id }) => id === chosen) ?? (result.unscored ? undefined : unexplained(tiles, lab));
  // A test's recordings aren't stored, so its trials are run again.
  const playsOtherWork = isStored && lab.isExamOutdated && tile?.id === chosen && tile?.played !== undefined;

  return (
    <div ref={report} aria-live="polite">
      {tile && <Trials key={tile.id} tile={tile} result={result} />}
      {tile?.played && chosen === null && !isPlaying && (
        <div className="result-links">
          <button type="button" className="quiet-button" onClick={() => act.watchTrial(tile.id)}>
            {t.watch}
          </button>
        </div>
      )}
      {playsOtherWork && <p className="goal-reason">{t.playsPresent}</p>}
    </div>
  );
}

function Trials({ tile, result }: { tile: TestTile; result: ExamResult }) {
  const t = useMessages(resultMessages);
  const { id, state, trials, failures, played, outageMs } = tile;
  const resultsOf = (ids: readonly string[]) => (result.unscored ?? result.faults).filter(({ id }) => ids.includes(id));

  if (failures.length > 0)
    return resultsOf(failures).map((trial) => (
      <FailedTrial key={trial.id} trial={trial} isJudged={state === 'failed'} hasFault={played !== undefined} />
    ));

  if (state !== 'passed' && state !== 'unneeded') {
    const hasRunThrough = resultsOf(trials).every(({ verdict }) => verdict === 'passed');
    return <p className="trial">{result.unscored && hasRunThrough ? t.noVerdictYet : t.stoppedEarlier}</p>;
  }

  return (
    <>
      {resultsOf(trials).map((trial) => (
        <PassedTrial key={trial.id} trial={trial} />
      ))}
      {result.passed && outageMs !== undefined && <AuthorOutage tile={id} />}
    </>
  );
}
