import { CLUSTERS, clusterOf } from '../../../lab/worlds/practice-clusters';
import { useTranslate } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import type { Replays } from '../sandbox/scenario-replay';
import { RecordedLines } from './RecordedLines';
import { StatusMark } from './StatusMark';
import styles from './StepList.module.css';
import { openStep } from './step-actions';
import { isBefore, type ScenarioSteps, STEP_NAMES, type StepName, titleOf } from './steps';
import { useStepMessages } from './use-step-messages';

/** The steps with what each has recorded, and the button that leads on. */
export function StepList({ steps, replays }: { steps: ScenarioSteps; replays: Replays }) {
  const t = useStepMessages();
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const { step, reached, scenario } = steps;
  const title = titleOf(steps, language);
  const practice = scenario.cluster.lines ? undefined : clusterOf(scenario.cluster.world);
  const next = STEP_NAMES[STEP_NAMES.indexOf(step) + 1];

  const lacksWork = (name: StepName) => (name === 'repair' ? scenario.repair === '' : name === 'ticket' && !title);
  const statusOf = (name: StepName) => {
    if (name === step) return 'current';
    return isBefore(name, reached) && !lacksWork(name) ? 'good' : 'open';
  };

  return (
    <nav className={styles.side} aria-label={t.stepList}>
      <h2>{title || t.untitled}</h2>
      <ol className={styles.steps}>
        {STEP_NAMES.map((name) => (
          <li key={name}>
            <button
              type="button"
              className={styles.name}
              aria-current={name === step ? 'step' : undefined}
              disabled={isBefore(reached, name)}
              onClick={() => openStep(name)}
            >
              <StatusMark status={statusOf(name)} />
              {t.steps[name]}
            </button>
            {name === 'cluster' && reached !== 'cluster' && (
              <p className={styles.detail}>{practice ? translate(CLUSTERS[practice].title) : t.ownCluster}</p>
            )}
            {(name === 'damage' || name === 'repair') && (
              <RecordedLines part={name} lines={replays[name]} isOpen={name === step} />
            )}
          </li>
        ))}
      </ol>
      {next && reached !== 'cluster' && (
        <button
          type="button"
          className="button primary large"
          disabled={lacksWork(step)}
          onClick={() => openStep(next)}
        >
          {t.next(t.steps[next])}
        </button>
      )}
    </nav>
  );
}
