import { useEffect, useMemo, useState } from 'react';
import { comparedKey } from '../../../authoring/scenario/edit';
import type { Comparison, ComparisonProgress } from '../../../authoring/scenario/model';
import { withWrittenDemands } from '../../../authoring/scenario/written-demands';
import { errorText } from '../../shared/error-text';
import { useDraft } from '../drafts/draft';
import { runInWorker } from './scenario-worker';
import { changeSteps } from './step-actions';
import type { ScenarioSteps } from './steps';

export interface ComparisonState {
  readonly comparison?: Comparison;
  readonly progress?: ComparisonProgress;
  readonly error?: string;
}

/** Compares the broken with the repaired cluster while `isWanted`, unless the draft has the result already. */
export function useComparison({ scenario, compared, written }: ScenarioSteps, isWanted: boolean): ComparisonState {
  const [running, setRunning] = useState<ComparisonState>({});
  const key = isWanted ? comparedKey(scenario) : null;
  const isKnown = key === compared?.key;

  useEffect(() => {
    const latest = useDraft.getState().steps?.scenario;
    if (key === null || isKnown || !latest) return;

    const cancel = runInWorker(
      async (calls) => {
        const comparison = await calls.compareScenario(latest, (progress) => setRunning({ progress }));
        changeSteps(() => ({ compared: { key, comparison } }));
      },
      (error) => setRunning({ error: errorText(error) }),
    );

    return () => {
      cancel();
      setRunning({});
    };
  }, [key, isKnown]);

  const comparison = useMemo(
    () => compared && withWrittenDemands(compared.comparison, scenario.choices, written['lab.yaml']),
    [compared, scenario.choices, written],
  );
  return isKnown ? { comparison } : running;
}
