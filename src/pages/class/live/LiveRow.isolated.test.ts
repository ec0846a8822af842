import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test, vi } from 'vitest';
import { gradebookOf } from '../../../classroom/gradebook/gradebook';
import type { LiveStudent } from '../../../classroom/live/protocol';
import { LiveRow } from './LiveRow';

// These modules need a browser.
vi.mock('../../messages', () => ({
  useMessages: (catalog: { en: unknown }) => catalog.en,
  useTranslate: () => String,
}));
vi.mock('../../shared/ui/GoalText', () => ({}));
vi.mock('../gradebook/Grade', () => ({}));
vi.mock('./actions', () => ({}));

test.each([
  ['is sharing', {}, 0, false],
  ['has paused', { isPaused: true }, 0, true],
  ['has paused and left', { isPaused: true }, 600_000, true],
])('the warning of unsent work for a student who %s', (_, status, silence, isShown) => {
  const student = { id: 'a', name: 'Student', status, silence } as LiveStudent;
  const row = createElement(LiveRow, { student, gradebook: gradebookOf([], new Map(), null, []), open: () => {} });
  expect(renderToStaticMarkup(row).includes('unsent work')).toBe(isShown);
});
