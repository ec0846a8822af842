import { useCallback, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { scenarioOfBuilt } from '../../../authoring/scenario/edit';
import { useMessages } from '../../messages';
import { NotebookContext } from '../../shared/notebook/context';
import shared from '../../shared/notebook/notebook.module.css';
import { Plan } from '../../shared/notebook/Plan';
import { Status } from '../../shared/notebook/Status';
import type { NotebookSession } from '../../shared/notebook/session';
import { useSettings } from '../../shared/state/settings';
import { useDraft } from '../drafts/draft';
import { draftTitle } from '../drafts/draft-title';
import { HandOut } from '../scenario/HandOutStep';
import { Screen } from '../scenario/Screen';
import { StepPage } from '../scenario/StepPage';
import type { StepName } from '../scenario/steps';
import { useStepMessages } from '../scenario/use-step-messages';
import { openExerciseStep, readEditedText, useDraftSession, withoutExercise } from './draft-session';
import { GoalsStep } from './GoalsStep';
import { MachinesStep, SetupStep } from './MachinesStep';
import { exerciseMessages } from './messages';
import { applyEdits, type Obstacle, obstacleOf } from './readiness';
import { Sheet } from './Sheet';
import { StepTerminal } from './StepTerminal';
import { TextStep } from './TextStep';

/** Where the author removes it. */
const STEP_OF: Partial<Record<Obstacle, StepName>> = {
  names: 'cluster',
  setup: 'damage',
  plan: 'repair',
  failure: 'repair',
};

/** The six steps, filled from an exercise. */
export function ExerciseSteps({ session }: { session: NotebookSession }) {
  const t = useMessages(exerciseMessages);
  const { steps: names } = useStepMessages();
  const language = useSettings((settings) => settings.language);
  const { step, reached, isBuiltDifferently } = useDraftSession();
  const { files, generated = {} } = useDraft();
  const state = useStore(session.store);
  const [terminalAt, setTerminalAt] = useState<number>();
  const closeTerminal = useCallback(() => setTerminalAt(undefined), []);
  const openTerminal = useCallback((at: number) => applyEdits() && setTerminalAt(at), []);
  const open = useCallback(
    (name: StepName) => {
      if (!applyEdits()) return;
      readEditedText(session);
      closeTerminal();
      openExerciseStep(name);
    },
    [session, closeTerminal],
  );
  const host = useMemo(
    () => ({ session, openTerminal, showSteps: () => open('repair') }),
    [session, openTerminal, open],
  );
  const scenario = useMemo(() => scenarioOfBuilt(files), [files]);

  // A correction, such as Undo, may move the step that the terminal stands before.
  useEffect(
    () => session.store.subscribe((now, before) => now.text !== before.text && closeTerminal()),
    [session, closeTerminal],
  );
  // The text may have been edited in Files.
  useEffect(() => readEditedText(session), [session]);

  const obstacle = obstacleOf(state);
  const written = withoutExercise(generated);
  const isBroken = !isBuiltDifferently && Boolean(state.lab?.problems.length);
  const lacksWork = (name: StepName) =>
    (name === 'test' && isBroken) || (obstacle !== null && STEP_OF[obstacle] === name);

  const screen = () => {
    if (step === 'ticket' || (!state.exercise && state.stage === 'stopped')) return <TextStep />;
    if (step === 'cluster') return <MachinesStep />;
    if (step === 'damage') return <SetupStep />;
    if (terminalAt !== undefined) return <StepTerminal step={terminalAt} close={closeTerminal} />;
    if (step === 'repair')
      return (
        <Sheet title={t.whichCommands}>
          <Plan />
        </Sheet>
      );

    // The goals stay in view while a tick has them built again.
    if (obstacle && !(step === 'test' && obstacle === 'busy' && state.lab))
      return <Screen title={t.obstacles[obstacle]} />;
    if (step === 'test') return <GoalsStep scenario={scenario} />;
    return isBroken ? <Screen title={t.broken} /> : <HandOut scenario={scenario} written={written} warnings={[]} />;
  };

  const status = state.text !== '' && (
    <div className={shared.summary}>
      <Status />
    </div>
  );

  return (
    <NotebookContext value={host}>
      <StepPage
        title={draftTitle(files, language)}
        names={{ ...names, damage: t.setUp }}
        step={step}
        reached={state.text === '' ? 'cluster' : reached}
        details={{ cluster: state.machines.join(', '), repair: status }}
        written={written}
        isBusy={state.stage === 'playing' || state.stage === 'building'}
        lacksWork={lacksWork}
        open={open}
      >
        {screen()}
      </StepPage>
    </NotebookContext>
  );
}
