import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { cancelBlocks, runBlock, stopBlock, useWait } from './run-block';

/** The line that each machine is running. */
const running = vi.hoisted(() => new Map<string, string>());
const states = vi.hoisted(() => new Map<number, string>());

vi.mock('./parent', () => ({ tellParent: ({ id, state }: { id: number; state: string }) => states.set(id, state) }));
vi.mock('../../messages', () => ({}));
vi.mock('../../shared/state/actions', () => ({ showError: expect.unreachable }));
vi.mock('../../shared/terminals/pool', () => ({ terminalOf: (machine: string) => machine }));
vi.mock('./machines', () => ({ machineNamed: (name: string) => name }));
vi.mock('../../shared/state/session', () => ({
  latestView: () => ({ machines: { host: { power: 'running' }, node1: { power: 'running' } } }),
  sessionActions: { showNotice: vi.fn(), activateMachine: vi.fn() },
  useSession: { subscribe: vi.fn(), getState: () => ({}) },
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

    interrupt() {
      running.delete(this.machine);
    }

    enter(line: string) {
      running.set(this.machine, line);
    }
  },
}));

beforeEach(() => void vi.useFakeTimers());

afterEach(() => {
  vi.useRealTimers();
  running.clear();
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
