import styles from './ScenarioView.module.css';

/** Without `progress`, it shows only that work is going on. */
export function Waiting({ text, progress }: { text: string; progress?: { done: number; of: number } }) {
  return (
    <p className={styles.waiting}>
      {progress && progress.of > 0 ? (
        <progress aria-label={text} value={progress.done} max={progress.of} />
      ) : (
        <span className="spinner" />
      )}
      <span role="status">{text}</span>
    </p>
  );
}
