import { render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { useLive } from './membership';
import { SharingDialog } from './SharingDialog';

vi.mock('./capturing', () => ({ captureSoon: () => {} }));
vi.mock('./joining', () => ({ leaveClass: vi.fn() }));
vi.mock('./status', () => ({ currentStatus: () => ({}) }));

const MEMBER = { id: 'class-a', name: 'Student A', code: 'A', invitation: '', course: 0 };

test.each([
  [{ isWorkPacked: true, unsentSince: undefined }, 'has your latest work'],
  [{ isWorkPacked: false, unsentSince: undefined }, 'has all your work in labs and exams'],
  [{ isWorkPacked: true, unsentSince: 1 }, 'has not been sent yet'],
])('only unsent lab work gives a warning, as in the class bar: %o', (state, text) => {
  useLive.setState(state);
  render(<SharingDialog member={MEMBER} close={() => {}} />);

  expect(screen.getByRole('status')).toHaveTextContent(text);
});
