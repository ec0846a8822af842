import type { ReactNode } from 'react';
import { changeMessages, leadOf } from '../../../explain/changes/messages';
import type { ChangeReport, Remark } from '../../../explain/changes/report';
import { useMessages, useTranslate } from '../../messages';
import styles from './other-changes.module.css';

interface Props {
  /** Undefined while it is being made, and null if that failed. */
  readonly report: ChangeReport | null | undefined;
  /** Those that are known without the report. */
  readonly cautions?: readonly Remark[];
  readonly children?: ReactNode;
}

/** The other changes and the cautions of a result, for students and instructors. */
export function OtherChanges({ report, cautions = [], children }: Props) {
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
        {report && t[leadOf(report)]} {children}
      </p>
      <Remarks remarks={report?.changes ?? []} noCommand={t.noCommand} />
      <Remarks remarks={[...cautions, ...(report?.cautions ?? [])]} title={t.cautions} />
      <Remarks remarks={report?.solutionCautions ?? []} title={t.solutionCautions} />
    </section>
  );
}

function Remarks({ remarks, title, noCommand }: { remarks: readonly Remark[]; title?: string; noCommand?: string }) {
  const translate = useTranslate();
  if (remarks.length === 0) return null;

  return (
    <>
      {title && <b>{title}</b>}
      <ul>
        {[...remarks.entries()].map(([at, { command, text }]) => (
          <li key={at}>
            {command === null ? noCommand : <code>{command}</code>} {translate(text)}
          </li>
        ))}
      </ul>
    </>
  );
}
