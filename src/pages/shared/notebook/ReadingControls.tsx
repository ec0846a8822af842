import { useState } from 'react';
import { type ExerciseStep, type Reading, WRITE_MODES } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { Choice } from './Choice';
import { useNotebook, useNotebookHost } from './context';
import { MachineChoice } from './MachineChoice';
import { notebookMessages } from './messages';
import { stepsAround } from './passages';
import { actionsFor, isPlayable, readAs } from './readings';
import { focusStep } from './StepLink';
import { usePlanMarks } from './use-plan-marks';

/** How a step was read. Each part changes with one click. */
export function ReadingControls({ step }: { step: ExerciseStep }) {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();
  const outputs = useNotebook(({ results }) => results[step.index]?.outputs) ?? [];
  const { action, machines, node, file, write, doubts } = step.reading;
  const marks = usePlanMarks().steps[step.index] ?? [];
  const [lastChange, setLastChange] = useState<Partial<Reading>>();

  const change = (reading: Partial<Reading>) => {
    session.correct(readAs(step, reading));
    setLastChange(reading);
  };

  const found = node && outputs.length > 0 ? outputs.map(({ machine }) => machine) : machines;

  return (
    <>
      <Choice
        label={t.reading}
        values={actionsFor(step)}
        names={file ? { ...t.actions, run: t.writeFile } : t.actions}
        chosen={action}
        choose={(chosen) => change({ action: chosen })}
      />
      {action !== 'show' && (
        <>
          <MachineChoice chosen={found} choose={(chosen) => change({ machines: chosen })} />
          {node && <p>{t.nodes[node]}</p>}
          {marks.includes('machines') && <p className="is-warn">{t.guessedMachine}</p>}
          {marks.includes('run') && <p className="is-warn">{t.guessedRun}</p>}
          {file && !doubts.includes('write') && (
            <Choice
              label={t.writing}
              values={WRITE_MODES}
              names={t.writes}
              chosen={write ?? 'replace'}
              choose={(chosen) => session.correct(readAs(step, { write: chosen }))}
            />
          )}
        </>
      )}
      {lastChange && <Likewise index={step.index} reading={lastChange} />}
    </>
  );
}

/** A wrong guess is often wrong for a whole block. */
function Likewise({ index, reading }: { index: number; reading: Partial<Reading> }) {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();
  const cells = useNotebook(({ exercise }) => exercise?.cells) ?? [];
  const around = stepsAround(cells, index).filter(isPlayable);
  const field = reading.action ? 'action' : 'machines';
  const others = around.filter((step) => String(step.reading[field]) !== String(reading[field]));
  if (others.length === 0 || others.some((step) => step.index === index)) return null;

  const steps = around.map((step) => step.index);
  const apply = () => {
    session.correct({ kind: 'reading', steps, reading });
    focusStep(index);
  };

  return (
    <button type="button" className="quiet-button" onClick={apply}>
      {t.likewise(Math.min(...steps) + 1, Math.max(...steps) + 1)}
    </button>
  );
}
