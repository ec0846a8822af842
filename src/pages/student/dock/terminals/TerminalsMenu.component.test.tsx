import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { useSettings } from '../../../shared/state/settings';
import { terminalOf } from '../../../shared/terminals/pool';
import { TerminalsMenu } from './TerminalsMenu';

vi.mock('../../../shared/terminals/machine-terminal', () => ({
  MachineTerminal: class {
    readonly search = vi.fn();
  },
}));

test('on a phone, the menu opens the search of its terminal', async () => {
  useSettings.setState({ language: 'en' });
  render(<TerminalsMenu terminal={{ machine: 'node2', number: 2 }} hasPanes={false} />);

  await userEvent.click(screen.getByRole('button'));
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Find in the terminal' }));

  expect(terminalOf('node2', 2).search).toHaveBeenCalledOnce();
});
