import { expect, test } from 'vitest';
import { readLab } from '../../../../lab/format/read-lab';
import { secretExam, withTitle } from '../../../sittings/new-exam';
import { paperForReview } from './draw-paper';

test('a review has the title that the instructor gave the exam', async () => {
  const keys = { id: 'class-exam-1', seed: 1, secret: 'a'.repeat(32) };
  const files = withTitle(secretExam(keys, { minutes: 30, skills: [] }), 'Midterm');
  const review = await paperForReview({ paper: { id: keys.id, revision: '', files }, seed: 7 });

  expect(readLab(null, review.files ?? {}).title).toEqual({ ko: 'Midterm', en: 'Midterm' });
});
