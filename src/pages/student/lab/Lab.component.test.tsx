import { act, render, screen, waitFor } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { EMPTY_VIEW, type LabView, type PublicView } from '../../../engine/view';
import type { Verdict } from '../../../lab/grading/goals';
import { asTranslated } from '../../../text/translated';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { Lab } from './Lab';

vi.mock('./LabText', () => ({ LabText: () => null }));
vi.mock('../classroom/Standing', () => ({ Standing: () => null }));
vi.mock('../result/Closing', () => ({ Closing: () => null, Status: () => null }));
vi.mock('../result/Cautions', () => ({ Cautions: () => null }));
vi.mock('../result/ResultFooter', () => ({ ResultFooter: () => null }));

const text = asTranslated('');
const SETTLED_AT = 60_000;

/** A test has been passed in a copy in which the node was back. */
const labWith = (verdict: Verdict['verdict']): LabView => ({
  id: 'first',
  machines: [],
  goals: [{ id: 'back', text, level: 'required', latched: false }],
  verdicts: [{ goal: 'back', verdict, reason: text }],
  hints: [],
  exam: { passed: true, faults: [], settled: { now: SETTLED_AT, verdicts: [{ goal: 'back', verdict: 'met' }] } },
});

function show(verdict: Verdict['verdict'], now: number, more: Partial<PublicView> = {}): void {
  const view = { ...EMPTY_VIEW, lab: labWith(verdict), clock: { ...EMPTY_VIEW.clock, now }, ...more };
  act(() => useSession.setState({ view }));
}

function Column() {
  const lab = useSession(({ view }) => view.lab);
  return lab && <Lab lab={lab} />;
}

const heading = () => screen.findByRole('heading', { level: 2 });

beforeEach(() => {
  useSettings.setState({ language: 'en' });
  useSession.setState({ exam: null });
});

test('after a reload, a stored result still waits for the cluster, and can’t be cancelled', async () => {
  show('unsettled', 10_000);
  render(<Column />);

  expect(await heading()).toHaveTextContent(/^Testing/);
  expect(screen.queryByRole('button', { name: /Cancel/ })).toBeNull();

  show('met', 50_000);
  await waitFor(async () => expect(await heading()).toHaveTextContent('Passed'));
});

test('a result that was due stays while its replay shows an earlier time', async () => {
  show('unsettled', 2 * SETTLED_AT);
  render(<Column />);

  show('unsettled', 10_000, { playback: { trial: 'power', elapsed: 0, over: false } });

  expect(await heading()).toHaveTextContent('Passed');
});
