import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { sessionActions } from '../../shared/state/session';
import { cancelBlocks, runBlock, stopBlock, useHasBlocks, useWait } from './run-block';

/** The line that each machine is running. */
const running = vi.hoisted(() => new Map<string, string>());
const states = vi.hoisted(() => new Map<number, string>());
const session = vi.hoisted(() => ({ entering: false }));
/** The machines that show the continuation prompt. */
const midCommand = vi.hoisted(() => new Set<string>());

vi.mock('./parent', () => ({ tellParent: ({ id, state }: { id: number; state: string }) => states.set(id, state) }));
vi.mock('../../messages', () => ({ getMessages: ({ en }: { en: unknown }) => en }));
vi.mock('../../shared/state/actions', () => ({ showError: expect.unreachable }));
vi.mock('../../shared/terminals/pool', () => ({ terminalOf: (machine: string) => machine }));
vi.mock('./machines', () => ({ machineNamed: (name: string) => name }));
vi.mock('../../shared/state/session', () => ({
  latestView: () => ({ machines: { host: { power: 'running' }, node1: { power: 'running' } } }),
  sessionActions: { showNotice: vi.fn(), activateMachine: vi.fn() },
  useSession: { subscribe: vi.fn(), getState: () => session },
}));
vi.mock('./shell-typist', () => ({
  ShellTypist: class {
    constructor(readonly machine: string) {}

    get isBusy() {
      return running.has(this.machine);
    }

    get isAtPrompt() {
      return !this.isBusy;
    }

    get isMidCommand() {
      return midCommand.has(this.machine);
    }

    interrupt() {
      midCommand.delete(this.machine);
      running.delete(this.machine);
    }

    enter(line: string) {
      running.set(this.machine, line);
    }
  },
}));

beforeEach(() => void vi.useFakeTimers());

afterEach(async () => {
  running.clear();
  await vi.advanceTimersByTimeAsync(100);

  vi.useRealTimers();
  vi.clearAllMocks();
  states.clear();
});

test.each([
  ['that ends', () => running.delete('node1'), 'date', ['done', 'running']],
  ['the reader skips it', () => useWait.getState()?.skip?.(), 'date', ['running', 'running']],
  ['the reader cancels', cancelBlocks, undefined, ['running', 'stopped']],
  ['that is stopped', () => stopBlock(1), 'date', ['stopped', 'running']],
  ['it is stopped itself', () => stopBlock(2), undefined, ['running', 'stopped']],
])('a block waits for the last line on another machine until %s', async (_name, act, typed, reported) => {
  void runBlock(1, [{ machine: 'node1', text: 'ping host' }]);
  void runBlock(2, [{ machine: 'host', text: 'date' }]);
  await vi.advanceTimersByTimeAsync(5_000);

  expect([...running.values()]).toEqual(['ping host']);
  expect(useWait.getState()?.machine).toBe('node1');
  expect([...states.values()]).toEqual(['running', 'waiting']);

  act();
  await vi.advanceTimersByTimeAsync(100);

  expect(running.get('host')).toBe(typed);
  expect([...states.values()]).toEqual(reported);
  expect(useWait.getState()).toBeNull();
});

test.each([
  ['alone', undefined],
  ['before another', 'date'],
])('a block with an open quote is stopped, %s', async (_name, next) => {
  void runBlock(1, [{ machine: 'node1', text: 'echo "oops' }]);
  if (next) void runBlock(2, [{ machine: 'node1', text: next }]);
  await vi.advanceTimersByTimeAsync(100);

  running.clear();
  midCommand.add('node1');
  await vi.advanceTimersByTimeAsync(100);

  expect(states.get(1)).toBe('stopped');
  expect(midCommand.size).toBe(0);
  expect(running.get('node1')).toBe(next);
  expect(useHasBlocks.getState()).toBe(next !== undefined);
  expect(vi.mocked(sessionActions.showNotice).mock.lastCall?.[0]?.()).toContain('unclosed quote');
});

test('a block cancels an open quote from before it, but continues its own', async () => {
  midCommand.add('node1');
  void runBlock(
    1,
    ['echo "a', 'b"'].map((text) => ({ machine: 'node1', text })),
  );
  await vi.advanceTimersByTimeAsync(100);
  expect(midCommand.size).toBe(0);

  running.clear();
  midCommand.add('node1');
  await vi.advanceTimersByTimeAsync(100);

  expect(midCommand.size).toBe(1);
  expect(running.get('node1')).toBe('b"');
});

test('a block shows its terminal only after Start over has ended', async () => {
  session.entering = true;
  void runBlock(1, [{ machine: 'node1', text: 'date' }]);
  await vi.advanceTimersByTimeAsync(100);
  expect(sessionActions.activateMachine).not.toHaveBeenCalled();

  session.entering = false;
  await vi.advanceTimersByTimeAsync(100);
  expect(sessionActions.activateMachine).toHaveBeenCalledWith('node1');
});
