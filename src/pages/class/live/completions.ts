import { completedKey, memberKey } from '../../../classroom/gradebook/entries';
import { storedEntry, storeEntries } from '../gradebook/entry-store';
import { allRows } from '../gradebook/tables';

/** Tells each student which labs their results have completed. The list only grows, so two instructors' browsers never contend. */
export function noteCompletions(): void {
  for (const { label, verified } of allRows().map(({ submission }) => submission)) {
    if (!label?.sender || !verified?.score.passed || !storedEntry(memberKey(label.sender))?.value) continue;
    const key = completedKey(label.sender);
    const completed: string[] = JSON.parse(storedEntry(key)?.value || '[]');
    if (!completed.includes(label.lab)) storeEntries([[key, JSON.stringify([...completed, label.lab])]]);
  }
}
