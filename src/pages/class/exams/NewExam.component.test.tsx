import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import NewExam from './NewExam';

vi.mock('../../../classroom/sittings/new-exam', () => ({
  newExamKeys: () => ({ id: 'exam' }),
  isNarrowChoice: () => false,
  isTooShort: () => false,
  secretExam: () => ({}),
  withTitle: (_files: object, title: string) => ({ title }),
}));

test('a second exam needs a title of its own', async () => {
  const create = vi.fn();
  render(<NewExam titles={['Midterm']} create={create} cancel={() => {}} />);

  await userEvent.type(screen.getByLabelText('Title'), 'midterm {Enter}');
  expect(screen.getByRole('alert')).toHaveTextContent('This title is in use');
  expect(create).not.toHaveBeenCalled();

  await userEvent.type(screen.getByLabelText('Title'), '2{Enter}');
  expect(create).toHaveBeenCalledWith(expect.objectContaining({ files: { title: 'midterm 2' } }));
});
