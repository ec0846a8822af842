import { useState } from 'react';
import { conclusionOf } from '../../../analysis/stress/conclusion';
import { summarize } from '../../../analysis/stress/summary';
import { useMessages, useTranslate } from '../../messages';
import { useLocked } from '../../shared/state/locks';
import { clockText } from '../../shared/time-text';
import { LockedNote } from '../../shared/ui/LockedNote';
import { HiddenCauses, useDrillResults } from '../drills/HiddenCauses';
import { Findings } from './Findings';
import { Matrix } from './Matrix';
import { stressMessages } from './messages';
import { ScenarioDetails } from './ScenarioDetails';
import { SearchButton, SearchResults } from './Search';
import { useSearch } from './search-state';
import { cancelStressTest, runStressTest, useStress } from './state';
import './stress.css';

export default function StressPanel() {
  const t = useMessages(stressMessages);
  const translate = useTranslate();
  const { phase, world, scenarios, results: complete, error } = useStress();
  const { results, isHidden, reveal } = useDrillResults(complete);
  const searched = useSearch(({ findings }) => findings.length);
  const [pairs, setPairs] = useState(false);
  const [selected, select] = useState<string | null>(null);
  if (useLocked('stress')) return <LockedNote />;
  const isRunning = phase === 'running';
  const finished = (scenarios ?? []).flatMap(({ id }) => results.get(id) ?? []);
  const summary = summarize(finished);
  const result = results.get(selected ?? '');

  const status = () => {
    if (error !== null) return t.failed(error);
    if (!scenarios) return isRunning ? t.preparing : '';
    if (scenarios.length === 0) return t.noCluster;
    if (phase === 'done')
      return translate(
        conclusionOf(
          finished,
          summarize(scenarios.flatMap(({ id }) => complete.get(id) ?? [])).findings.length,
          searched,
        ),
      );
    if (isRunning && results.size === scenarios.length) return t.proving;
    return (isRunning ? t.progress : t.cancelled)(results.size, scenarios.length);
  };

  return (
    <div className="stress-panel" data-phase={phase}>
      <div className="stress-controls">
        <button
          type="button"
          className={isRunning ? 'button' : 'button primary'}
          onClick={isRunning ? cancelStressTest : () => void runStressTest(pairs)}
        >
          {isRunning ? t.cancel : t.run}
        </button>
        <label>
          <input type="checkbox" checked={pairs} disabled={isRunning} onChange={() => setPairs(!pairs)} /> {t.pairs}
        </label>
        <SearchButton />
      </div>
      <SearchResults hidesCauses={isHidden} />
      {phase === 'idle' && <p className="stress-note">{t.explained}</p>}
      <p className="stress-status" role="status" aria-busy={isRunning}>
        {status()}
      </p>
      {world && scenarios && scenarios.length > 0 && (
        <>
          {isHidden && <HiddenCauses reveal={reveal} />}
          {/* They come first once the test is over. Until then they would push the matrix about. */}
          {!isRunning && <Findings summary={summary} isExplained={phase === 'done' && !isHidden} select={select} />}
          <details className="stress-fold">
            <summary>{t.limits}</summary>
            <ul>
              {finished.flatMap(({ limits = [] }) => limits.map((text) => <li key={text.en}>{translate(text)}</li>))}
            </ul>
          </details>
          <h2>{t.scenarios}</h2>
          <p className="stress-note">{t.matrix(clockText(world.epoch, world.now).time)}</p>
          <Matrix scenarios={scenarios} results={results} selected={selected} select={select} />
          {result && <ScenarioDetails key={result.id} world={world} result={result} />}
        </>
      )}
    </div>
  );
}
