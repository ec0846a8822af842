import { useEffect, useState } from 'react';
import type { Correction } from '../../../authoring/explicit/model';
import { stepsOf } from '../../../authoring/script-text';
import { LabError } from '../../../lab/format/problem';
import { isDirective } from '../../../simulation/scripts/script';
import { useMessages } from '../../messages';
import { useNotebookHost } from '../../shared/notebook/context';
import { machineToInspect } from '../../shared/notebook/readings';
import type { NotebookSession } from '../../shared/notebook/session';
import { act } from '../../shared/state/actions';
import { TopologyPanel } from '../../student/topology/TopologyPanel';
import { showErrorNotice, showNotice } from '../notices';
import { MachineTerminals } from '../panels/Terminals';
import { recordIn, sandbox } from '../sandbox-client';
import styles from '../scenario/ScenarioView.module.css';
import { Screen } from '../scenario/Screen';
import { Waiting } from '../scenario/Waiting';
import { exerciseMessages } from './messages';

async function enter(session: NotebookSession, step: number): Promise<void> {
  const answer = await session.worldBefore(step);
  if ('problems' in answer) throw new LabError(answer.problems);
  await recordIn(answer.value);
}

/** Each goes directly above the one that follows it, so they are added from the last to the first. */
const insertions = (script: string, step: number): Correction[] =>
  stepsOf(script)
    .reverse()
    .map(({ machine, user, command }) => ({
      kind: 'add',
      after: step,
      isBefore: true,
      text: command,
      reading: { action: 'run', machines: [machine], user: user === 'root' ? undefined : user },
    }));

/** A copy of the machines just before a step. What is typed becomes steps, or joins the setup. */
export function StepTerminal({ step, close }: { step: number; close: () => void }) {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const [isOpen, setOpen] = useState(false);
  const [isReplaying, setReplaying] = useState(false);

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

  const button = (label: string, use: (script: string) => void) => {
    const take = async () => {
      setReplaying(true);
      const script = await sandbox.recorded().finally(() => setReplaying(false));
      if (stepsOf(script).length === 0) showNotice(t.nothingTyped);
      else use(script);
    };
    return (
      <button type="button" className="button" disabled={isReplaying} onClick={() => take().catch(showErrorNotice)}>
        {label}
      </button>
    );
  };

  const intoSteps = (correctionsOf: (script: string, at: number) => Correction[]) => (script: string) => {
    session.correct(...correctionsOf(script, step));
    close();
  };
  const ifOnlyCommands = (use: (script: string) => void) => (script: string) =>
    stepsOf(script).some((each) => isDirective(each)) ? showErrorNotice(t.faultIsNoStep) : use(script);
  const insert = intoSteps(insertions);
  const replace = intoSteps((script, at) => [
    ...insertions(script, at).map((each) => ({ ...each, isBefore: undefined })),
    { kind: 'remove', step: at },
  ]);
  const setUp = intoSteps((script) => {
    // In a paragraph of its own, since a paragraph that fails is left out as a whole.
    const before = [session.state.exercise?.settings.before?.trimEnd(), script].filter(Boolean).join('\n\n');
    return [{ kind: 'settings', settings: { before } }];
  });

  return (
    <Screen title={t.terminalBefore(step + 1)} back={{ label: t.backToPlan, close }}>
      {isOpen ? (
        <div className={styles.bench}>
          <MachineTerminals>
            <div className="pane-head">
              {t.typedCommands}
              {button(t.insertBefore(step + 1), ifOnlyCommands(insert))}
              {button(t.replaceStep(step + 1), ifOnlyCommands(replace))}
              {button(t.addToSetup, setUp)}
              {isReplaying && <span className="spinner" />}
            </div>
          </MachineTerminals>
          <TopologyPanel />
        </div>
      ) : (
        <Waiting text={t.openingTerminal} />
      )}
    </Screen>
  );
}
