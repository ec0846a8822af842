import { userEvent } from '@testing-library/user-event';
import { beforeEach, expect, test, vi } from 'vitest';
import { EMPTY_VIEW } from '../../../../engine/view';
import type { MachineView } from '../../../../views/cluster-view';
import { sessionActions, useSession } from '../../../shared/state/session';
import { keepStrayKeys, takeKeptKeys } from '../../../shared/terminals/kept-keys';
import { terminalOf } from '../../../shared/terminals/pool';
import { revealMachine } from './actions';
import { focusFrontTerminal } from './focus';

vi.mock('../../../shared/terminals/machine-terminal', () => ({
  MachineTerminal: class {
    readonly element = document.createElement('textarea');
    readonly focus = vi.fn(() => this.element.isConnected && this.element.focus());
  },
}));

const guest = (name: string, power: MachineView['power']) => ({ name, power, kind: 'guest' }) as MachineView;
const machines = { node1: guest('node1', 'running'), node2: guest('node2', 'running'), node3: guest('node3', 'off') };

keepStrayKeys(() => {});

// Only node1 is drawn, as in the frames before another terminal takes its place.
beforeEach(() => {
  useSession.setState({ entering: false, activeMachine: 'node1', view: { ...EMPTY_VIEW, machines } });
  revealMachine('node1');
  takeKeptKeys();

  const panel = document.createElement('div');
  panel.className = 'terminal-panel';
  panel.append(
    Object.defineProperty(terminalOf('node1').element, 'offsetParent', { value: panel, configurable: true }),
  );
  document.body.replaceChildren(panel);
  vi.clearAllMocks();
});

test('keys that were kept go to the terminal that is coming to the front, not to the one still drawn', () => {
  revealMachine('node2');
  sessionActions.activateMachine('node2');

  focusFrontTerminal();

  expect(terminalOf('node2').focus).toHaveBeenCalled();
  expect(terminalOf('node1').focus).not.toHaveBeenCalled();
});

test.each([
  ['node1', 'ls\n', ''],
  ['node2', '', 'ls\r'],
  ['node3', '', ''],
])('right after turning from node1 to %s, node1 gets %j and %j is kept', async (machine, typed, kept) => {
  const field = terminalOf('node1').element as unknown as HTMLTextAreaElement;
  field.value = '';
  field.focus();

  revealMachine(machine);
  await userEvent.keyboard('ls{Enter}');

  expect([field.value, takeKeptKeys()]).toEqual([typed, kept]);
});
