import { fireEvent, render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import type { Submission } from '../../classroom/roster/submissions';
import { download } from '../shared/files/download';
import { SaveResult } from './SaveResult';

vi.mock('../shared/files/download');

const waiting: Submission = {
  source: 'class server',
  text: '{"quorate":"result"}',
  label: { name: 'Student A', date: '', lab: 'lvm', release: '1.2.0' },
};

test('a result that only its own release can grade is saved unchanged', () => {
  render(<SaveResult submission={{ ...waiting, refused: { reason: 'unverified', about: '1.2.0' } }} />);
  fireEvent.click(screen.getByRole('button', { name: 'Save this result' }));

  expect(download).toHaveBeenCalledWith('lvm-Student-A.result.json', waiting.text, 'application/json');
});

test('other results have no such button', () => {
  render(<SaveResult submission={waiting} />);

  expect(screen.queryByRole('button')).toBeNull();
});
