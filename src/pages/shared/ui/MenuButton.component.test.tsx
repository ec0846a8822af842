import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { MenuButton } from './MenuButton';

/** Opens a menu whose second item is disabled, and returns the list of what gets chosen. */
async function openMenu(): Promise<string[]> {
  const chosen: string[] = [];
  const item = (label: string) => ({ label, run: () => chosen.push(label) });
  render(<MenuButton label="Power" items={() => [item('Off'), { ...item('On'), disabled: true }, item('Reset')]} />);

  await userEvent.click(screen.getByRole('button', { name: 'Power' }));
  await screen.findByRole('menu');

  return chosen;
}

test('the arrow keys skip a disabled item, and Enter chooses', async () => {
  const chosen = await openMenu();
  await userEvent.keyboard('{ArrowDown}{Enter}');

  expect(chosen).toEqual(['Reset']);
  expect(screen.queryByRole('menu')).not.toBeInTheDocument();
});

test('Escape chooses nothing, and returns to the button', async () => {
  const chosen = await openMenu();
  await userEvent.keyboard('{Escape}');

  expect(chosen).toEqual([]);
  expect(screen.getByRole('button', { name: 'Power', expanded: false })).toHaveFocus();
});
