import { join } from 'node:path';
import { expect, test } from 'vitest';
import { expectedRows } from './expectation';
import { quorate } from './quorate';

const FOLDER = 'test/cases/authors';

for (const { lab, mistake, match } of expectedRows<Record<'lab' | 'mistake' | 'match', string>>(FOLDER))
  test(`lab check names the mistake in ${lab}: ${mistake}`, async () => {
    const { stdout, stderr } = await quorate('lab', 'check', join(FOLDER, lab));
    // Neither a passed demand nor the lab's own name may meet the pattern.
    const complaints = (stdout + stderr).replace(/^ *ok .*\n/gm, '').replaceAll(lab, 'LAB');
    expect(complaints).toMatch(new RegExp(match));
    expect(complaints, 'a stack trace').not.toMatch(/^ {4}at /m);
  });
