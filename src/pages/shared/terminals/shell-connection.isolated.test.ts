import { Terminal } from '@xterm/xterm';
import { expect, test, vi } from 'vitest';
import type { EngineNotice } from '../../../engine/protocol';
import { ShellConnection } from './shell-connection';

const listeners = vi.hoisted(() => new Set<(notice: EngineNotice) => void>());
const session = vi.hoisted(() => ({ entering: false, activity: 'lab', view: { labId: 'lab', machines: {} } }));

vi.mock('../../messages', () => ({ getMessages: () => ({ terminal: {} }) }));
vi.mock('../state/engine', () => ({
  FIRST_TERMINAL: { id: 1 },
  engine: () => ({ listen: listeners.add.bind(listeners), tell: () => {} }),
}));
vi.mock('../state/entry', () => ({ isFromFile: () => false, isCarriedOn: () => false }));
vi.mock('../state/session', () => ({ useSession: { getState: () => session } }));
vi.mock('../state/settings', () => ({}));
vi.mock('../state/activity', () => ({ onActivityEnd: () => {} }));
vi.mock('../state/first-screen', () => ({}));
vi.mock('../state/saving', () => ({}));
vi.mock('./screens', () => ({ screenOwner: () => 'lab', screens: { takeAdded: () => null, load: () => null } }));

const terminal = 2;

function notify(notice: EngineNotice): void {
  for (const listener of listeners) listener(notice);
}

const print = (data: string) => notify({ kind: 'terminal.output', terminal, data });

/** The screen's words after an entry, before and during which the last shell went on printing. */
async function screenAfterEntry(isDiscarded: boolean): Promise<string[]> {
  const xterm = new Terminal();
  const shell = new ShellConnection(terminal, { machine: 'node2', number: 1 }, xterm, {
    written() {},
    prompted() {},
    closing() {},
    offer() {},
    reader() {},
  });
  shell.connect();
  print('\r\n'.repeat(200));
  print('paced ');

  session.entering = true;
  print('held ');
  notify({ kind: 'terminal.closed', terminal, why: 'lab' });
  print('next');

  session.entering = false;
  shell.discardScreen(() => isDiscarded);
  shell.connect();

  await new Promise<void>((resolve) => xterm.write('', resolve));
  const { active } = xterm.buffer;
  return (active.getLine(active.baseY + active.cursorY)?.translateToString(true) ?? '').split(' ');
}

test('a screen that is kept gets all output that was waiting', async () => {
  expect(await screenAfterEntry(false)).toEqual(['paced', 'held', 'next']);
});

test('a wiped screen gets nothing that the last shell printed', async () => {
  expect(await screenAfterEntry(true)).toEqual(['next']);
});

// Text that is asked for during an undo is meant for the next shell, and must outlive this one.
test.each([
  ['exit', 1],
  ['power', 1],
  ['replaced', 0],
  ['lab', 0],
] as const)('a shell that closes for "%s" reports its end %i times', (why, times) => {
  const closing = vi.fn();
  new ShellConnection(terminal, { machine: 'node2', number: 1 }, new Terminal(), {
    written() {},
    prompted() {},
    closing,
    offer() {},
    reader() {},
  });

  notify({ kind: 'terminal.closed', terminal, why });

  expect(closing).toHaveBeenCalledTimes(times);
});
