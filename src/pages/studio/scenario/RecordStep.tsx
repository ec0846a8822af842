import { useEffect, useState } from 'react';
import type { Part } from '../../../authoring/scenario/model';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { TopologyPanel } from '../../student/topology/TopologyPanel';
import { Clock } from '../Clock';
import { useDraft } from '../drafts/draft';
import { MachineTerminals } from '../panels/Terminals';
import type { ReplayedLine } from '../sandbox/replay';
import { Faults } from './Faults';
import { RecordingNote } from './RecordingNote';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';
import { useRecording } from './use-recording';
import { useStepMessages } from './use-step-messages';
import { Waiting } from './Waiting';

/** *Break it* and *Repair it*: the live cluster, on which everything is recorded. */
export function RecordStep({ part, lines }: { part: Part; lines: readonly ReplayedLine[] }) {
  const t = useStepMessages();
  const { faults } = useMessages();
  const loaded = useRecording(part);
  const firstMachine = useDraft(({ steps }) => steps?.scenario.cluster.machines[0]);
  const activeFaults = useSession(({ view }) => view.repairs.length);
  const [showsFaults, setShowsFaults] = useState(false);
  const isLoaded = loaded !== null;

  useEffect(() => {
    if (isLoaded && firstMachine) act.showTerminal(firstMachine);
  }, [isLoaded, firstMachine]);

  const tools = isLoaded && (
    <>
      <Clock />
      <button type="button" className="button" aria-expanded={showsFaults} onClick={() => setShowsFaults(!showsFaults)}>
        {faults.menu} {activeFaults > 0 && <span className="count-badge">{activeFaults}</span>}
      </button>
    </>
  );

  return (
    <Screen title={t.prompts[part]} tools={tools}>
      {isLoaded ? (
        <>
          <RecordingNote part={part} lines={lines} loaded={loaded} />
          <div className={styles.bench}>
            <MachineTerminals />
            <div className={styles.stage}>
              <TopologyPanel />
              {showsFaults && <Faults />}
            </div>
          </div>
        </>
      ) : (
        <Waiting text={t.preparing} />
      )}
    </Screen>
  );
}
