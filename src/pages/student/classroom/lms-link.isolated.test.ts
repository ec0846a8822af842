import { expect, test, vi } from 'vitest';
import { type Session, useSession } from '../../shared/state/session';
import { joinLms } from './lms-link';

// These modules need a browser.
vi.mock('../../shared/state/actions', () => ({}));
vi.mock('../../shared/state/session', async () => ({ useSession: (await import('zustand')).create(() => ({})) }));
vi.mock('../lab/import-state', () => ({ useImportState: { getState: () => ({ problems: [] }) } }));
vi.mock('./ask', () => ({ askClass: async () => 'own@1' }));
vi.mock('./learner', () => ({}));

const open = (labId: string) => useSession.setState({ view: { labId } as Session['view'] });

test('the frame is told when the student leaves the package’s lab, and when they return', async () => {
  const setLabOpen = vi.fn();
  vi.stubGlobal('parent', { quorateLms: { learner: 'Student', code: null, ready: () => {}, setLabOpen } });
  open('own@1');
  await joinLms();

  for (const lab of ['own@1', 'lvm', 'lvm', 'own@1']) open(lab);

  expect(setLabOpen.mock.calls).toEqual([[false], [true]]);
});
