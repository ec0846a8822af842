import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { ANSWER_KEY, SET_FILE, TASK_KEY } from '../../drills/lab-files';
import type { ClassLab } from './checkers';
import { HandOut } from './HandOut';

test.each([
  [ANSWER_KEY, 1],
  [SET_FILE, 1],
  [TASK_KEY, 1],
  ['solution.sh', 0],
])('the export of a lab with %s warns of its answers so often: %i', (file, count) => {
  render(<HandOut lab={{ id: 'own', files: { [file]: '' } } as ClassLab} />);

  expect(screen.queryAllByText(/can be found in its package/)).toHaveLength(count);
});
