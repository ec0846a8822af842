import { flushSync } from 'react-dom';
import type { ExerciseStep } from '../../../authoring/explicit/model';
import { useNotebookHost } from './context';
import styles from './notebook.module.css';

export const stepId = (index: number): string => `notebook-step-${index}`;

export function focusStep(index: number): void {
  const element = document.getElementById(stepId(index));
  element?.focus({ preventScroll: true });
  element?.scrollIntoView({ block: 'nearest' });
}

export function StepLink({ step: { index, text, reading } }: { step: ExerciseStep }) {
  const { showSteps } = useNotebookHost();
  const show = () => {
    flushSync(() => showSteps?.());
    focusStep(index);
  };

  return (
    <button type="button" className={styles.link} onClick={show}>
      {index + 1}. {reading.file ?? text.split('\n')[0]}
    </button>
  );
}
