import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { act } from '../state/actions';
import { useSettings } from '../state/settings';
import { CommandBlock } from './CommandLine';

// The engine runs in a worker, and the terminals need a canvas.
vi.mock('../state/engine');
vi.mock('../terminals/pool', () => ({ existingTerminal: () => undefined }));

test("a double click types on one machine, and a later click on the block's next", async () => {
  const type = vi.spyOn(act, 'type').mockImplementation(() => {});
  useSettings.setState({ language: 'en' });
  render(<CommandBlock commands={['node1', 'node2'].map((machine) => ({ machine, text: 'reboot' }))} />);
  const button = () => screen.getByRole('button', { name: 'Type it for me' });

  await userEvent.dblClick(button());
  expect(type.mock.calls).toEqual([['node1', 'reboot']]);

  await userEvent.click(button());
  expect(type).toHaveBeenLastCalledWith('node2', 'reboot');
});
