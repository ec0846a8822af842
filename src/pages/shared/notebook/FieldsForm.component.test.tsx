import { act, fireEvent, render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { NotebookContext } from './context';
import { FieldsForm } from './FieldsForm';
import { NotebookSession } from './session';
import { emptyFields } from './step-fields';

const FIRST = 'name web1\nport 80\n';
const INSERTED = 'name web1\nuser kim\nport 80\n';

test.each([
  ['a line is inserted into files that differ', 'name web2\nport 80\n', INSERTED, false],
  ['a line is inserted into equal files', FIRST, INSERTED, true],
  ['one line is changed in files that differ', 'name web2\nport 80\n', 'name web1\nport 81\n', true],
])('%s', async (_, second, edited, isApplied) => {
  const session = new NotebookSession({ id: 'a', connect: vi.fn(), onError: vi.fn() });
  vi.spyOn(session, 'fileBefore').mockImplementation(async (_step, machine) => (machine === 'web1' ? FIRST : second));
  const initial = { ...emptyFields(['web1', 'web2']), content: 'file', file: '/etc/a' } as const;
  const apply = vi.fn();
  render(
    <NotebookContext value={{ session, openTerminal() {} }}>
      <FieldsForm label="Edit" initial={initial} position={0} opensFile apply={apply} close={() => {}} />
    </NotebookContext>,
  );

  fireEvent.change(await screen.findByDisplayValue(/name web1/), { target: { value: edited } });
  await act(async () => fireEvent.submit(screen.getByRole('form')));

  expect(apply.mock.calls).toHaveLength(Number(isApplied));
  expect(screen.queryByText(/The file differs on web2/) === null).toBe(isApplied);
});
