import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test, vi } from 'vitest';
import type { LabView } from '../../../engine/view';
import { LabFooter } from './LabFooter';

// These stores need a browser.
vi.mock('../../messages', () => ({
  useMessages: (catalog?: { en: unknown }) => catalog?.en ?? { lab: { progress: (met: number) => `${met} met` } },
}));
vi.mock('../../shared/state/session', () => ({ useSession: () => false }));
vi.mock('./exam', () => ({ startExam: () => {} }));

const CHECKING = { goal: 'g', verdict: 'unsettled', isChecking: true };

test.each([
  ['is being checked after a reload', [CHECKING], [], 'Checking…'],
  ['was met and is checked again', [CHECKING], [{ goal: 'g', kind: 'kept' }], '1 met'],
  ['is unmet', [{ goal: 'g', verdict: 'unmet' }], [], '0 met'],
])('the count while a goal %s', (_, verdicts, ticks, shown) => {
  const lab = { goals: [{ id: 'g', level: 'required' }], verdicts, ticks, exam: null } as unknown as LabView;
  const props = { lab, isUnderWay: true, children: null };
  expect(renderToStaticMarkup(createElement(LabFooter, props))).toContain(shown);
});
