import type { Part } from '../../../authoring/scenario/model';
import { promptFor } from '../../../authoring/script-text';
import { isRepair } from '../../../faults/repair';
import { useSettings } from '../../shared/state/settings';
import { useDraft } from '../drafts/draft';
import type { RecordedStep } from '../sandbox/recorder';
import type { ReplayedLine } from '../sandbox/replay';
import { faultName } from './fault-name';
import { RemoveButton } from './RemoveButton';
import styles from './StepList.module.css';
import { editRecording } from './step-actions';
import { useStepMessages } from './use-step-messages';

/** Looking around and mistyping are normal. Anything else that is left out needs the author's attention. */
const isRoutine = ({ remark }: ReplayedLine) => remark === 'looked' || remark === 'failed' || remark === 'interrupted';

interface Props {
  readonly part: Part;
  readonly lines: readonly ReplayedLine[];
  /** Lines are changed only in their own step, where the cluster shows the result. */
  readonly isOpen: boolean;
}

export function RecordedLines({ part, lines, isOpen }: Props) {
  const t = useStepMessages();
  const numbered = [...lines.entries()];
  const routine = numbered.filter(([, line]) => isRoutine(line));
  const shown = numbered.filter(([, line]) => !isRoutine(line));
  if (lines.length === 0) return null;

  const redo = () => confirm(t.confirmRedo) && editRecording(part, () => []);

  // Until the replay after a removal has ended, the list still shows the earlier positions.
  const editorOf =
    (at: number): LineProps['edit'] =>
    (change) => {
      const isOutdated = (useDraft.getState().steps?.recordings[part].length ?? 0) < lines.length;
      if (isOutdated) return;

      editRecording(part, (recording) => recording.flatMap((each, index) => (index === at ? change(each) : each)));
    };

  return (
    <>
      <ul className={styles.lines} aria-label={t.recorded[part]}>
        {shown.map(([at, line]) => (
          <Line key={at} part={part} line={line} isOpen={isOpen} edit={editorOf(at)} />
        ))}
      </ul>
      {isOpen && routine.length > 0 && (
        <details>
          <summary>{t.leftOut(routine.length)}</summary>
          <ul className={styles.lines}>
            {routine.map(([at, line]) => (
              <Line key={at} part={part} line={line} isOpen={false} edit={editorOf(at)} />
            ))}
          </ul>
        </details>
      )}
      {isOpen && (
        <button type="button" className="quiet-button" onClick={redo}>
          {t.redo}
        </button>
      )}
    </>
  );
}

interface LineProps {
  readonly part: Part;
  readonly line: ReplayedLine;
  readonly isOpen: boolean;
  /** Replaces the recorded step. */
  readonly edit: (change: (recorded: RecordedStep) => RecordedStep[]) => void;
}

function Line({ part, line, isOpen, edit }: LineProps) {
  const t = useStepMessages();
  const language = useSettings((settings) => settings.language);
  const { step, fault, remark, fails } = line;
  const text = fault ? faultName(fault, language) : (line.edit ?? step.command);
  const hasChoice = isOpen && fault && !isRepair(fault);
  const isTest = remark === 'test';

  const remove = () => edit(() => []);
  const setTest = (value: boolean) => value !== isTest && edit((recorded) => [{ ...recorded, isTest: value }]);

  return (
    <li>
      <div>
        {fault ? (
          <span className={styles.fault}>{text}</span>
        ) : (
          <code title={text}>
            <span>{promptFor(step.machine, step.user)}</span>
            {text}
          </code>
        )}
        {hasChoice && (
          <span className="segmented">
            <button type="button" aria-pressed={!isTest} onClick={() => setTest(false)}>
              {t.partOf[part]}
            </button>
            <button type="button" aria-pressed={isTest} onClick={() => setTest(true)}>
              {t.remarks.test}
            </button>
          </span>
        )}
        {fails && <span className="is-warn">{t.keptFailure}</span>}
        {remark && !(hasChoice && isTest) && (
          <span className={isTest || isRoutine(line) ? undefined : 'is-warn'}>{t.remarks[remark]}</span>
        )}
      </div>
      {isOpen && <RemoveButton name={text} remove={remove} />}
    </li>
  );
}
