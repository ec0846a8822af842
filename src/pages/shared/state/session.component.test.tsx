import { beforeEach, expect, test, vi } from 'vitest';
import type { EngineNotice } from '../../../engine/protocol';
import type { HistoryEntry } from '../../../world/history';
import { connectSession, endEntry, sessionActions, useSession } from './session';

const { listen } = vi.hoisted(() => ({ listen: vi.fn<(listener: (notice: EngineNotice) => void) => void>() }));
vi.mock('./engine', () => ({
  engine: () => ({ listen }),
  engineStarted: () => new Promise(() => {}),
  onEngineDeath: () => {},
}));
vi.mock('../../messages', async () => {
  const { en } = await import('../../messages/en');
  return { getMessages: () => en };
});
vi.mock('./after-paint', () => ({ afterPaint: () => {} }));

const LOSS = { kind: 'files.lost', machine: 'node2', facts: { path: '/srv/page', others: 0 } };
const UNSIMULATED = { kind: 'setting.not-simulated', facts: { what: '/srv/setting' } };

const send = (notice: EngineNotice) => listen.mock.lastCall?.[0](notice);
const sendHistory = (restart: boolean, ...entries: object[]) =>
  send({ kind: 'view', diff: { history: { restart, entries: entries as HistoryEntry[] } } });

function leaveWorld(): void {
  sessionActions.beginEntry();
  send({ kind: 'world.changing' });
  sendHistory(true);
  endEntry();
}

beforeEach(connectSession);

test.each([LOSS, UNSIMULATED])('the notice of $kind goes with its world', (entry) => {
  sendHistory(false, entry);
  endEntry();
  expect(useSession.getState().notice?.()).toContain('/srv/');

  leaveWorld();
  expect(useSession.getState().notice).toBeNull();
});

test.each([LOSS, UNSIMULATED])('$kind is not announced if its world is left before it is drawn', (entry) => {
  sendHistory(false, entry);
  leaveWorld();

  expect(useSession.getState().notice).toBeNull();
});
