import { useEffect, useState } from 'react';
import { LabError } from '../../../lab/format/problem';
import { useMessages } from '../../messages';
import { useNotebookHost } from '../../shared/notebook/context';
import { machineToInspect } from '../../shared/notebook/readings';
import type { NotebookSession } from '../../shared/notebook/session';
import { act } from '../../shared/state/actions';
import { TopologyPanel } from '../../student/topology/TopologyPanel';
import { showErrorNotice } from '../notices';
import { MachineTerminals } from '../panels/Terminals';
import { loadWorld } from '../sandbox-client';
import styles from '../scenario/ScenarioView.module.css';
import { Screen } from '../scenario/Screen';
import { Waiting } from '../scenario/Waiting';
import { exerciseMessages } from './messages';

async function enter(session: NotebookSession, step: number): Promise<void> {
  const answer = await session.worldBefore(step);
  if ('problems' in answer) throw new LabError(answer.problems);
  await loadWorld(answer.value);
}

/** A copy of the machines just before a step, in which the author finds out why it fails. */
export function StepTerminal({ step, close }: { step: number; close: () => void }) {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const [isOpen, setOpen] = useState(false);

  useEffect(() => {
    enter(session, step).then(
      () => {
        setOpen(true);
        act.showTerminal(machineToInspect(session.state, step));
      },
      (error) => {
        close();
        showErrorNotice(error);
      },
    );
  }, [session, step, close]);

  return (
    <Screen title={t.terminalBefore(step + 1)} back={{ label: t.backToPlan, close }}>
      {isOpen ? (
        <div className={styles.bench}>
          <MachineTerminals />
          <TopologyPanel />
        </div>
      ) : (
        <Waiting text={t.openingTerminal} />
      )}
    </Screen>
  );
}
