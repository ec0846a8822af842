import type { Part } from '../../../authoring/scenario/model';
import { isRepair } from '../../../faults/repair';
import { useMessages } from '../../messages';
import type { ReplayedLine } from '../sandbox/replay';
import { scenarioMessages } from './messages';
import styles from './ScenarioView.module.css';
import { rebuildCluster } from './step-actions';

interface Props {
  readonly part: Part;
  readonly lines: readonly ReplayedLine[];
  /** How many of them the cluster in the terminals was built from. */
  readonly loaded: number;
}

/** Says what becomes of the faults that have been injected into this cluster. */
export function RecordingNote({ part, lines, loaded }: Props) {
  const t = useMessages(scenarioMessages);
  const injected = lines.slice(loaded).filter(({ fault }) => fault && !isRepair(fault));
  const isTesting = injected.some(({ remark }) => remark === 'test');
  const isDamaging = part === 'damage' && injected.length > 0;

  return (
    <p className={styles.note} data-fault={isTesting || isDamaging} role="status">
      {isTesting ? t.testing : isDamaging ? t.damaging : t.recording[part]}
      {isTesting && (
        <button type="button" className="button" onClick={rebuildCluster}>
          {t.endTest}
        </button>
      )}
    </p>
  );
}
