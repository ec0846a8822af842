import { expect, test, vi } from 'vitest';
import { handleShortcut } from './shortcuts';

// The engine and the checks run in workers.
vi.mock('../shared/state/engine');
vi.mock('./checks', () => ({}));
vi.mock('./layout', () => ({}));
vi.mock('./exercise/readiness', () => ({ requireReadyLab: () => false }));

test.each([
  ['#draft=a1', true],
  ['#draft=a1&manual=instructors/labs', false],
])('at %s, the studio takes Ctrl+Enter: %s', (address, isTaken) => {
  history.replaceState(null, '', address);
  const event = new KeyboardEvent('keydown', { code: 'Enter', ctrlKey: true, cancelable: true });

  handleShortcut(event);

  expect(event.defaultPrevented).toBe(isTaken);
});
