import { useEffect } from 'react';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { useDraft } from '../drafts/draft';
import { ClusterStep } from './ClusterStep';
import { HandEdits } from './HandEdits';
import { HandOutStep } from './HandOutStep';
import { RecordStep } from './RecordStep';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';
import { StepList } from './StepList';
import { isBefore, type ScenarioSteps } from './steps';
import { TestStep } from './TestStep';
import { TicketStep } from './TicketStep';
import { useIsAsOpened } from './use-as-opened';
import { useComparison } from './use-comparison';
import { useAreFilesCurrent } from './use-files-current';
import { useLab } from './use-lab';
import { useReplays } from './use-replays';
import { useStepMessages } from './use-step-messages';

/** The six steps of a scenario: their list, and the screen of the open one. */
export default function ScenarioView() {
  const steps = useDraft((draft) => draft.steps);
  const generation = useDraft((draft) => draft.generation);
  return steps && <Steps key={generation} steps={steps} />;
}

function Steps({ steps }: { steps: ScenarioSteps }) {
  const t = useStepMessages();
  const { step, scenario } = steps;
  const isAsOpened = useIsAsOpened(steps);
  const { replays, isCurrent } = useReplays(steps, isAsOpened);
  const isRecorded = isBefore('repair', step);
  const lacksRepair = isCurrent && scenario.repair === '';
  const comparing = useComparison(steps, isRecorded && isCurrent && !lacksRepair);
  const complete = useLab(scenario, comparing.comparison, isAsOpened);

  useEffect(() => useAreFilesCurrent.setState(complete !== undefined, true), [complete]);

  const screen = () => {
    if (step === 'cluster') return <ClusterStep chosen={steps.reached === 'cluster' ? undefined : scenario.cluster} />;
    if (step === 'damage' || step === 'repair') return <RecordStep part={step} lines={replays[step]} />;
    if (step === 'ticket') return <TicketStep scenario={scenario} comparison={comparing.comparison} />;
    if (lacksRepair) return <Screen title={t.noRepair} />;
    if (step === 'test') return <TestStep scenario={scenario} {...comparing} />;
    return <HandOutStep steps={steps} complete={complete} comparing={comparing} />;
  };

  return (
    <div className={styles.view} data-step={step} aria-busy={!isCurrent}>
      <StepList steps={steps} replays={replays} />
      <div className={styles.main}>
        {isRecorded && <HandEdits written={steps.written} />}
        <PanelBoundary key={step}>{screen()}</PanelBoundary>
      </div>
    </div>
  );
}
