import type { ReactNode } from 'react';
import type { LabFiles } from '../../../lab/format/files';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { HandEdits } from './HandEdits';
import page from './ScenarioView.module.css';
import { StatusMark } from './StatusMark';
import styles from './StepList.module.css';
import { isBefore, STEP_NAMES, type StepName } from './steps';
import { useStepMessages } from './use-step-messages';

interface Props {
  readonly title?: string;
  readonly names: Readonly<Record<StepName, string>>;
  readonly step: StepName;
  readonly reached: StepName;
  /** What a step holds, below its name. */
  readonly details: Partial<Record<StepName, ReactNode>>;
  /** The files as the steps last wrote them. */
  readonly written: LabFiles;
  readonly isBusy: boolean;
  readonly lacksWork: (name: StepName) => boolean;
  readonly open: (name: StepName) => void;
  /** The open step's screen. */
  readonly children: ReactNode;
}

/** The list of the six steps with the button that leads on, beside the open one. */
export function StepPage({ title, names, step, reached, details, written, isBusy, lacksWork, open, children }: Props) {
  const t = useStepMessages();
  const next = STEP_NAMES[STEP_NAMES.indexOf(step) + 1];

  const statusOf = (name: StepName) => {
    if (name === step) return 'current';
    return isBefore(name, reached) && !lacksWork(name) ? 'good' : 'open';
  };

  return (
    <div className={page.view} data-step={step} aria-busy={isBusy}>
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
                onClick={() => open(name)}
              >
                <StatusMark status={statusOf(name)} />
                {names[name]}
              </button>
              <div className={styles.detail}>{details[name]}</div>
            </li>
          ))}
        </ol>
        {next && reached !== 'cluster' && (
          <button type="button" className="button primary large" disabled={lacksWork(step)} onClick={() => open(next)}>
            {t.next(names[next])}
          </button>
        )}
      </nav>
      <div className={page.main}>
        {isBefore('repair', step) && <HandEdits written={written} />}
        <PanelBoundary key={step}>{children}</PanelBoundary>
      </div>
    </div>
  );
}
