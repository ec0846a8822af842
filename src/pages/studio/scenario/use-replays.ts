import { useEffect, useState } from 'react';
import { comparedKey } from '../../../authoring/scenario/edit';
import { isRepair } from '../../../faults/repair';
import { useDraft } from '../drafts/draft';
import { showErrorNotice } from '../notices';
import { scenarioScript } from '../sandbox/recorded-script';
import type { RecordedStep } from '../sandbox/recorder';
import type { ReplayedLine } from '../sandbox/replay';
import type { Replays } from '../sandbox/scenario-replay';
import { sandbox } from '../sandbox-client';
import { changeScenario } from './step-actions';
import type { ScenarioSteps } from './steps';

/** Most commands end within this time, and are then replayed only once. */
const DEBOUNCE_MS = 150;

/** Until the first replay has ended, the stored script tells which lines were kept. */
const asStored = (recording: readonly RecordedStep[], script: string): ReplayedLine[] =>
  recording.map((step) => {
    const { fault, command } = step;
    if (script.includes(command.split('\n', 1).join())) return { step, fault };

    return { step, fault, remark: fault && !isRepair(fault) ? 'test' : 'looked' };
  });

/** Judges the recorded lines, and keeps the scenario's scripts and faults in step with them. */
export function useReplays({ scenario: stored, recordings, addedFaults }: ScenarioSteps, isAsOpened: boolean) {
  const { cluster } = stored;
  const [judged, setJudged] = useState<{ readonly replays: Replays; readonly inputs: readonly unknown[] }>();

  useEffect(() => {
    let isWanted = true;

    const judge = async () => {
      const replays = await sandbox.replayParts(cluster, recordings);
      if (!isWanted) return;

      const tried = [...replays.damage, ...replays.repair].flatMap(({ fault, remark }) =>
        fault && remark === 'test' ? fault : [],
      );
      const faults = new Map([...tried, ...addedFaults].map((fault) => [JSON.stringify(fault), fault]));

      const damage = scenarioScript(replays.damage);
      const repair = scenarioScript(replays.repair);
      const scenario = useDraft.getState().steps?.scenario;
      const next = scenario && { ...scenario, damage, repair, faults: [...faults.values()] };

      // Merely opening a draft must not count as a change, which another tab would conflict with.
      if (next && !isAsOpened && comparedKey(next) !== comparedKey(scenario)) changeScenario(() => next);
      setJudged({ replays, inputs: [cluster, recordings, addedFaults] });
    };

    const timer = setTimeout(() => judge().catch(showErrorNotice), DEBOUNCE_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [cluster, recordings, addedFaults, isAsOpened]);

  const isCurrent = [cluster, recordings, addedFaults].every((input, at) => input === judged?.inputs[at]);
  const replays = judged?.replays ?? {
    damage: asStored(recordings.damage, stored.damage),
    repair: asStored(recordings.repair, stored.repair),
  };
  return { replays, isCurrent };
}
