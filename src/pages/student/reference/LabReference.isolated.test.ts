import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test, vi } from 'vitest';
import type { Mark } from '../../../engine/persistence/marks';
import LabReference from './LabReference';
import { referenceMessages } from './messages';

const view = vi.hoisted(() => ({ labs: [{ id: 'lvm' }, { id: 'imported' }], marks: {} as Record<string, Mark> }));

// These stores need a browser.
vi.mock('../../messages', () => ({ useMessages: (catalog: { en: unknown }) => catalog.en }));
vi.mock('../../shared/markdown/Markdown', () => ({ default: () => null }));
vi.mock('../../shared/state/actions', () => ({}));
vi.mock('../../shared/state/engine', () => ({}));
vi.mock('../../shared/state/session', () => ({
  useSession: (select: (session: object) => unknown) => select({ view }),
}));
vi.mock('../../shared/state/settings', () => ({ useSettings: () => 'en' }));
vi.mock('../lab/import-state', () => ({ isImported: (id: string) => id === 'imported' }));

const t = referenceMessages.en;
const BEGUN: Mark = { met: 1, of: 3, done: false, examPassed: false };
const shown = (id: string) => renderToStaticMarkup(createElement(LabReference, { id }));

test('a guide stays closed during a challenge', () => {
  view.marks = { lvm: { ...BEGUN, attempt: 'challenge' } };
  expect(shown('lvm')).toContain(t.inChallenge);
});

test.each<[string, Record<string, Mark>]>([
  ['has not been begun', {}],
  ['is guided', { lvm: { ...BEGUN, attempt: 'guided' } }],
  ['was completed as a challenge', { lvm: { ...BEGUN, done: true, attempt: 'challenge', challenge: true } }],
])('the guide of a lab that %s is loaded', (_, marks) => {
  view.marks = marks;
  expect(shown('lvm')).toContain(t.loading);
});

test.each(['imported', 'missing'])('only built-in labs have a guide: %s', (id) => {
  expect(shown(id)).toContain(t.unknown);
});
