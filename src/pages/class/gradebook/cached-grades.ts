import { withdrawalsOf } from '../../../classroom/gradebook/kept-labs';
import { isConclusive, recordEntry } from '../../../classroom/grades/grade-records';
import { resultDigest } from '../../../engine/class/digest';
import type { StoredRecord } from './database';
import { entriesIn, recordKey } from './entry-store';
import { changeRecords } from './records';
import { allRows, basisOf, printIn, rowKey, storedLab } from './tables';

/** 1.1.0 kept a grade only in its row, for as long as the release stayed the same. This makes records of those grades. */
export function adoptCachedGrades(): void {
  const entries = entriesIn();
  const changes = new Map<string, StoredRecord>();
  for (const row of allRows()) {
    const { submission } = row;
    const { label } = submission;
    if (!label || label.digest) continue;

    const digest = resultDigest(submission.text);
    changes.set(rowKey(row.table, submission), { ...row, submission: { ...submission, label: { ...label, digest } } });

    const [release, revision = '', , regrade] = row.basis.split(' ');
    const table = storedLab(row.table);
    if (release !== '1.1.0' || table?.lab.id !== label.lab || !isConclusive(submission)) continue;

    // Of a regrade that was not the latest, nothing tells what it had set aside.
    const print = printIn(row.basis);
    const isCurrent = print === printIn(basisOf(table));
    if (!isCurrent && regrade === 'true') continue;

    const withdrawn = isCurrent ? withdrawalsOf(entries, label.lab, undefined, table.regrade) : [];
    const [key, value] = recordEntry(digest, submission, { revision, print, withdrawn }, release);
    changes.set(recordKey(key), { key, value, isOnServer: false });
  }
  changeRecords(changes);
}
