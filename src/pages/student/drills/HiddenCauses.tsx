import { useState } from 'react';
import { isWeakness } from '../../../analysis/stress/finding';
import type { ScenarioResult } from '../../../analysis/stress/run';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { updateAttempt, useAttempts } from './attempts';
import { drillMessages } from './messages';

type Results = ReadonlyMap<string, ScenarioResult>;

const withoutCauses = (result: ScenarioResult): ScenarioResult => ({
  ...result,
  findings: result.findings.flatMap((finding) => (isWeakness(finding) ? [] : { ...finding, causes: [] })),
});

/** The results of a stress test as the student may see them. An unfinished drill shows only symptoms, until `reveal`. */
export function useDrillResults(results: Results): { results: Results; isHidden: boolean; reveal: () => void } {
  const drill = useSession(({ view }) => (view.lab?.isDrill ? view.lab.id : null));
  const isOver = useAttempts(({ attempts }) =>
    attempts.some(({ lab, outcome }) => lab === drill && outcome !== 'open'),
  );
  const [revealed, setRevealed] = useState<string | null>(null);
  const isHidden = drill !== null && !isOver && revealed !== drill;
  return {
    results: isHidden ? new Map([...results].map(([id, result]) => [id, withoutCauses(result)])) : results,
    isHidden,
    reveal() {
      if (drill !== null) updateAttempt(drill, { isHinted: true });
      setRevealed(drill);
    },
  };
}

export function HiddenCauses({ reveal }: { reveal: () => void }) {
  const t = useMessages(drillMessages);
  const hasHints = useSession(({ view }) => !view.lab?.without?.hints);
  return (
    <p className="stress-note">
      {t.causesHidden}{' '}
      {hasHints && (
        <button type="button" className="quiet-button" onClick={reveal}>
          {t.showCauses}
        </button>
      )}
    </p>
  );
}
