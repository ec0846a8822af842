import type { Hint } from '../../../../engine/ports';
import { TEST_HINTS } from '../../../../lab/grading/hint';
import { useMessages, useTranslate } from '../../../messages';
import { CommandLine } from '../../../shared/markdown/CommandLine';
import { act, showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { InlineCode } from '../../../shared/ui/InlineCode';
import styles from './hints.module.css';
import { hintMessages } from './messages';
import { StudentLine } from './StudentLine';

/** Marks machines in the pictures, which name them in `data-machine`: their cards, and their columns in a diagram. */
function MachineMarks({ machines }: { machines: readonly string[] }) {
  const named = machines.map((name) => `[data-machine="${CSS.escape(name)}"]`).join();
  const rules = [
    `.card:is(${named}) { outline: 2px dashed var(--warn); outline-offset: 2px; }`,
    `td:is(${named}) { background-color: var(--warn-soft); }`,
  ];
  return <style>{rules.join('\n')}</style>;
}

function Progress({ done, of, label }: { done: number; of: number; label: string }) {
  const t = useMessages(hintMessages);
  return (
    <div className={styles.row} aria-live="off">
      <progress value={done === 0 ? undefined : done} max={done === 0 ? undefined : of} aria-label={label} />
      {done > 0 && <span>{t.tried(done)}</span>}
      <button
        type="button"
        className="quiet-button"
        onClick={() => engine().ask('lab.cancelHint', null).catch(showError)}
      >
        {t.cancel}
      </button>
    </div>
  );
}

/** One step of a hint: its text, the student's lines that it is about, and what to type. */
export default function HintStep({ hint, isLast }: { hint: Hint; isLast: boolean }) {
  const t = useMessages(hintMessages);
  const text = useTranslate()(hint.text);
  const { goal, step, lines = [], machines = [], type, thenType = [], progress, isStale } = hint;
  return (
    <>
      <p className={styles.text}>
        <InlineCode text={text} />
      </p>
      {lines.map((line) => (
        <StudentLine key={`${line.number} ${line.text}`} line={line} />
      ))}
      {machines.length > 0 && !isStale && <MachineMarks machines={machines} />}
      {(type ? [type, ...thenType] : []).map((command, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a command may occur twice, and the list never changes
        <CommandLine key={at} {...command} />
      ))}
      {progress && <Progress {...progress} label={text} />}
      {isStale && isLast && step > 0 && !progress && goal !== TEST_HINTS && (
        <p className={styles.row}>
          {t.stale}
          <button type="button" className="quiet-button" onClick={() => act.hint(goal, 1).catch(showError)}>
            {t.again}
          </button>
        </p>
      )}
    </>
  );
}
