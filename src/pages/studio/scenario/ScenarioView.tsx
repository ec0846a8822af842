import { useEffect } from 'react';
import { CLUSTERS, clusterOf } from '../../../lab/worlds/practice-clusters';
import { useTranslate } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { useDraft } from '../drafts/draft';
import { useDraftSession } from '../exercise/draft-session';
import { ExerciseSteps } from '../exercise/ExerciseSteps';
import { applyEdits } from '../exercise/readiness';
import { ClusterStep } from './ClusterStep';
import { HandOutStep } from './HandOutStep';
import { RecordedLines } from './RecordedLines';
import { RecordStep } from './RecordStep';
import { Screen } from './Screen';
import { StepPage } from './StepPage';
import { openStep } from './step-actions';
import { isBefore, type ScenarioSteps, titleOf } from './steps';
import { TestStep } from './TestStep';
import { TicketStep } from './TicketStep';
import { useIsAsOpened } from './use-as-opened';
import { useComparison } from './use-comparison';
import { useAreFilesCurrent } from './use-files-current';
import { useLab } from './use-lab';
import { useReplays } from './use-replays';
import { useStepMessages } from './use-step-messages';

/** The six steps, which an exercise or a recording fills. */
export default function ScenarioView() {
  const steps = useDraft((draft) => draft.steps);
  const session = useDraftSession((draft) => draft.session);
  if (steps) return <RecordedSteps steps={steps} />;

  return session && <ExerciseSteps session={session} />;
}

function RecordedSteps({ steps }: { steps: ScenarioSteps }) {
  const t = useStepMessages();
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const { step, reached, scenario } = steps;
  const isAsOpened = useIsAsOpened(steps);
  const { replays, isCurrent } = useReplays(steps, isAsOpened);
  const isRecorded = isBefore('repair', step);
  const lacksRepair = isCurrent && scenario.repair === '';
  const comparing = useComparison(steps, isRecorded && isCurrent && !lacksRepair);
  const complete = useLab(scenario, comparing.comparison, isAsOpened);

  useEffect(() => useAreFilesCurrent.setState(complete !== undefined, true), [complete]);

  const screen = () => {
    if (step === 'cluster') return <ClusterStep chosen={reached === 'cluster' ? undefined : scenario.cluster} />;
    if (step === 'damage' || step === 'repair') return <RecordStep part={step} lines={replays[step]} />;
    if (step === 'ticket') return <TicketStep scenario={scenario} comparison={comparing.comparison} />;
    if (lacksRepair) return <Screen title={t.noRepair} />;
    if (step === 'test') return <TestStep scenario={scenario} {...comparing} />;
    return <HandOutStep steps={steps} complete={complete} comparing={comparing} />;
  };

  const title = titleOf(steps, language);
  const practice = scenario.cluster.lines ? undefined : clusterOf(scenario.cluster.world);
  const details = {
    cluster: reached !== 'cluster' && (practice ? translate(CLUSTERS[practice].title) : t.ownCluster),
    damage: <RecordedLines part="damage" lines={replays.damage} isOpen={step === 'damage'} />,
    repair: <RecordedLines part="repair" lines={replays.repair} isOpen={step === 'repair'} />,
  };

  return (
    <StepPage
      title={title}
      names={t.steps}
      step={step}
      reached={reached}
      details={details}
      written={steps.written}
      isBusy={!isCurrent}
      lacksWork={(name) => (name === 'repair' ? scenario.repair === '' : name === 'ticket' && !title)}
      open={(name) => applyEdits() && openStep(name)}
    >
      {screen()}
    </StepPage>
  );
}
