import { renderHook, waitFor } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { COURSE } from '../../../classroom/gradebook/entries';
import { asTranslated } from '../../../text/translated';
import { newCourse } from '../composer/draft';
import { currentGradebook, useGradebook } from './current-gradebook';
import type { StoredLab } from './database';
import { storeEntries } from './entry-store';
import { changeRecords } from './records';
import { rowKey } from './tables';

vi.mock('./database', () => ({ writeRecords: async () => {} }));

function addResult(lab: string): void {
  const submission = { source: lab, text: lab, label: { name: 'Kim', lab, date: '1', release: '' } };
  changeRecords(new Map([[rowKey(lab, submission), { table: lab, submission, basis: '' }]]));
}

test('a practice exam gets no column, but a missing lab with a similar id does', async () => {
  storeEntries([[COURSE, JSON.stringify(newCourse('Course'))]]);
  addResult('exam-2-7-30-0');
  addResult('task-week-1');
  const { result } = renderHook(useGradebook);

  await waitFor(() => expect(result.current.unknown).toEqual(['task-week-1']), { timeout: 60_000 });
}, 60_000);

test('without a class server, the timed labs that have results are named', () => {
  for (const [id, isTimed] of Object.entries({ sat: true, unsat: true, untimed: false })) {
    const lab = { id, title: asTranslated(id), files: {}, isTimed };
    changeRecords(new Map([[`lab/${id}`, { lab, usedAt: 0 } as StoredLab]]));
  }
  addResult('sat');
  addResult('untimed');

  expect(currentGradebook().selfTimed.map(({ id }) => id)).toEqual(['sat']);
});
