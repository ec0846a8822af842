import { changeMessages, leadOf } from '../../../explain/changes/messages';
import type { ChangeReport } from '../../../explain/changes/report';
import { useMessages } from '../../messages';
import styles from './other-changes.module.css';
import { Remarks } from './Remarks';

/** A result's other changes and cautions, for the instructor. `report` is undefined while it is made, and null if that failed. */
export function OtherChanges({ report }: { report: ChangeReport | null | undefined }) {
  const t = useMessages(changeMessages);

  return (
    <section className={styles.changes} aria-label={t.changes} aria-live="off" aria-busy={report === undefined}>
      <b>{t.changes}</b>
      <p className={styles.note}>
        {report === undefined && (
          <>
            <span className="spinner" /> {t.working}
          </>
        )}
        {report === null && t.failed}
        {report && t[leadOf(report)]}
      </p>
      <Remarks remarks={report?.changes ?? []} noCommand={t.noCommand} />
      <Remarks remarks={report?.cautions ?? []} title={t.cautions} />
      <Remarks remarks={report?.solutionCautions ?? []} title={t.solutionCautions} />
    </section>
  );
}
