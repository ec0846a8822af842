import { useCallback } from 'react';
import { isRepair } from '../../../authoring/recorded-faults';
import { useMessages } from '../../messages';
import { TopologyPanel } from '../../student/topology/TopologyPanel';
import { Faults } from './Faults';
import { scenarioMessages } from './messages';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';
import { changeSteps } from './step-actions';
import { type RecordingListener, useRecording } from './use-recording';
import { Waiting } from './Waiting';

/** The repaired cluster. The first fault that is injected into it joins the comparison. */
export function AddFault({ close }: { close: () => void }) {
  const t = useMessages(scenarioMessages);

  const add = useCallback<RecordingListener>(
    (_part, _earlier, added) => {
      const faults = added.flatMap(({ fault }) => (fault && !isRepair(fault) ? fault : []));
      if (faults.length === 0) return;

      changeSteps(({ addedFaults }) => ({ addedFaults: [...addedFaults, ...faults] }));
      close();
    },
    [close],
  );
  const loaded = useRecording('repair', add);

  return (
    <Screen title={t.whichFault} back={{ label: t.backToTests, close }}>
      {loaded === null ? (
        <Waiting text={t.preparing} />
      ) : (
        <div className={styles.bench}>
          <Faults />
          <TopologyPanel />
        </div>
      )}
    </Screen>
  );
}
