import { isRepair } from '../../../authoring/recorded-faults';
import type { Part } from '../../../authoring/scenario/model';
import { promptFor } from '../../../authoring/script-text';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { Icon } from '../../shared/ui/icons';
import type { ReplayedLine } from '../sandbox/replay';
import { faultName } from './fault-name';
import { scenarioMessages } from './messages';
import styles from './StepList.module.css';
import { editRecording } from './step-actions';

/** Looking around and mistyping are normal. Anything else that is left out needs the author's attention. */
const isRoutine = ({ remark }: ReplayedLine) => remark === 'looked' || remark === 'failed' || remark === 'interrupted';

interface Props {
  readonly part: Part;
  readonly lines: readonly ReplayedLine[];
  /** Lines are changed only in their own step, where the cluster shows the result. */
  readonly isOpen: boolean;
}

export function RecordedLines({ part, lines, isOpen }: Props) {
  const t = useMessages(scenarioMessages);
  const numbered = [...lines.entries()];
  const routine = numbered.filter(([, line]) => isRoutine(line));
  const shown = numbered.filter(([, line]) => !isRoutine(line));
  if (lines.length === 0) return null;

  const redo = () => confirm(t.confirmRedo) && editRecording(part, () => []);

  return (
    <div className={styles.detail}>
      <ul className={styles.lines} aria-label={t.recorded[part]}>
        {shown.map(([at, line]) => (
          <Line key={at} part={part} at={at} line={line} isOpen={isOpen} />
        ))}
      </ul>
      {isOpen && routine.length > 0 && (
        <details>
          <summary>{t.leftOut(routine.length)}</summary>
          <ul className={styles.lines}>
            {routine.map(([at, line]) => (
              <Line key={at} part={part} at={at} line={line} isOpen={false} />
            ))}
          </ul>
        </details>
      )}
      {isOpen && (
        <button type="button" className={styles.redo} onClick={redo}>
          {t.redo}
        </button>
      )}
    </div>
  );
}

function Line({ part, at, line, isOpen }: { part: Part; at: number; line: ReplayedLine; isOpen: boolean }) {
  const t = useMessages(scenarioMessages);
  const language = useSettings((settings) => settings.language);
  const { step, fault, remark, fails } = line;
  const text = fault ? faultName(fault, language) : step.command;
  const hasChoice = isOpen && fault && !isRepair(fault);
  const isTest = remark === 'test';

  const remove = () => editRecording(part, (recording) => recording.filter((_, index) => index !== at));
  const setTest = (value: boolean) =>
    value !== isTest &&
    editRecording(part, (recording) =>
      recording.map((each, index) => (index === at ? { ...each, isTest: value } : each)),
    );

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
        {fails && <span className={styles.warning}>{t.keptFailure}</span>}
        {remark && !(hasChoice && isTest) && (
          <span className={isTest || isRoutine(line) ? undefined : styles.warning}>{t.remarks[remark]}</span>
        )}
      </div>
      {isOpen && (
        <button type="button" className="icon-button" aria-label={t.removeLine(text)} onClick={remove}>
          <Icon>
            <path d="M4 4l8 8M12 4l-8 8" />
          </Icon>
        </button>
      )}
    </li>
  );
}
