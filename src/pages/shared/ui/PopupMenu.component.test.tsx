import { render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { useState } from 'react';
import { expect, test } from 'vitest';
import { PopupMenu } from './PopupMenu';

const AT = { x: 0, y: 0 };

function Machine() {
  const [isOpen, setOpen] = useState(false);
  const [isRemoved, setRemoved] = useState(false);
  const items = [
    { label: 'Reset', run: () => {} },
    { label: 'Remove', run: () => setRemoved(true) },
    { label: 'Rename', run: () => screen.getByRole('textbox').focus() },
  ];

  return (
    <>
      <input aria-label="Name" />
      <div>
        <button type="button">Add</button>
        {!isRemoved && (
          <button type="button" onClick={() => setOpen(true)}>
            Power
          </button>
        )}
      </div>
      {isOpen && <PopupMenu at={AT} items={items} close={() => setOpen(false)} />}
    </>
  );
}

test.each([
  ['{Enter}', 'button', 'Power'],
  ['{Escape}', 'button', 'Power'],
  ['{ArrowDown}{Enter}', 'button', 'Add'],
  ['{End}{Enter}', 'textbox', 'Name'],
])('after %s the focus is on the %s %s', async (keys, role, name) => {
  render(<Machine />);
  await userEvent.click(screen.getByRole('button', { name: 'Power' }));

  await userEvent.keyboard(keys);

  await waitFor(() => expect(screen.getByRole(role, { name })).toHaveFocus());
});
