import { expect, test, vi } from 'vitest';
import { firstMachine } from './machines';

const latestView = vi.hoisted(() => vi.fn());

vi.mock('../../messages', () => ({}));
vi.mock('../../shared/state/session', () => ({ latestView }));
vi.mock('./address', () => ({ options: new URLSearchParams() }));

function showNodes(nodes: readonly string[]): void {
  const guest = (name: string) => [name, { name, kind: 'guest', cluster: nodes.includes(name) ? {} : null }];
  latestView.mockReturnValue({ machines: Object.fromEntries(['desk', 'web-a', 'web-b'].map(guest)) });
}

test('the first machine is a cluster node, and stays so after it has failed', () => {
  showNodes(['web-a', 'web-b']);
  expect(firstMachine()).toBe('web-a');

  showNodes(['web-b']);
  expect(firstMachine()).toBe('web-a');
});
