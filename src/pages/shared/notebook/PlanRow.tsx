import { useRef, useState } from 'react';
import { type Reading, WRITE_MODES } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { Choice } from './Choice';
import { useNotebook, useNotebookHost } from './context';
import { MachineChoice } from './MachineChoice';
import { notebookMessages } from './messages';
import styles from './Plan.module.css';
import type { Row } from './plan-rows';
import { actionsFor } from './readings';
import { Step } from './Step';
import { usePlanMarks } from './use-plan-marks';

/** Some steps with one reading, each part of which changes with one click. */
export function PlanRow({ steps }: { steps: Row }) {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();
  const results = useNotebook((state) => state.results);
  const allMarks = usePlanMarks().steps;
  const [isSplit, setSplit] = useState(false);
  const row = useRef<HTMLDivElement>(null);

  const [first, ...others] = steps;
  const own = isSplit ? [first] : steps;
  const { action, machines, node, file, write, doubts } = first.reading;
  const isRun = action !== 'show';
  const isLeftOut = !isRun && doubts.length > 0;
  const marks = own.flatMap(({ index }) => allMarks[index] ?? []);
  const isUndecided = doubts.includes('write');
  const outputs = results[first.index]?.outputs ?? [];
  const found = node && outputs.length > 0 ? outputs.map(({ machine }) => machine) : machines;

  const change = (reading: Partial<Reading>) =>
    session.correct({ kind: 'reading', steps: own.map(({ index }) => index), reading });
  const split = () => {
    setSplit(true);
    row.current?.focus();
  };

  return (
    <>
      <div ref={row} tabIndex={-1} className={styles.row} data-doubted={marks.length > 0}>
        <div>
          {own.map((step) => (
            <Step key={step.index} step={step} />
          ))}
        </div>
        <div className={styles.reading}>
          <Choice
            label={t.reading}
            values={actionsFor(first)}
            names={file ? { ...t.actions, run: t.writeFile } : t.actions}
            chosen={action}
            choose={(chosen) => change({ action: chosen })}
          />
          {isRun && <MachineChoice chosen={found} choose={(chosen) => change({ machines: chosen })} />}
          {isRun && node && <p>{t.nodes[node]}</p>}
          {marks.includes('machines') && <p className={styles.reason}>{t.guessedMachine}</p>}
          {marks.includes('run') && <p className={styles.reason}>{t.guessedRun}</p>}
          {marks.includes('shown') && <p className={styles.reason}>{file ? t.ask.file(file) : t.ask.run}</p>}
          {marks.includes('optional') && <p className={styles.reason}>{t.plan.optional}</p>}
          {own.length > 1 && (
            <button type="button" className="quiet-button" onClick={split}>
              {t.plan.split}
            </button>
          )}
        </div>
        {file && (isRun ? write || isUndecided : isLeftOut) && (
          <div className={styles.writing} data-undecided={isUndecided}>
            {isUndecided && <p>{t.ask.write}</p>}
            <Choice
              label={t.writing}
              values={WRITE_MODES}
              names={t.writes}
              chosen={isUndecided || isLeftOut ? undefined : write}
              choose={(chosen) => change({ write: chosen, ...(isLeftOut && { action: 'run' }) })}
            />
          </div>
        )}
      </div>
      {isSplit && others.map((step) => <PlanRow key={step.index} steps={[step]} />)}
    </>
  );
}
