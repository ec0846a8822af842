import styles from './ScenarioView.module.css';

const PATHS = { good: 'M4.8 8.2l2.3 2.4 4.2-4.8', bad: 'M5.5 5.5l5 5m0-5l-5 5', current: '', open: '' };

/** A round mark, whose status the text beside it tells too. `label` is what a screen reader hears before that text. */
export function StatusMark({ status, label }: { status: keyof typeof PATHS; label?: string }) {
  return (
    <svg
      className={styles.mark}
      data-status={status}
      viewBox="0 0 16 16"
      role="img"
      aria-label={label}
      aria-hidden={!label}
    >
      <circle cx="8" cy="8" r="8" />
      <path d={PATHS[status]} />
    </svg>
  );
}
