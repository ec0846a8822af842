import { parts } from 'virtual:labs';
import { render, screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import type { Goal } from '../../../engine/ports';
import { EMPTY_VIEW, type LabView } from '../../../engine/view';
import { asTranslated } from '../../../text/translated';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { outcomeOf } from './outcome';
import { PartNotes } from './PartNotes';
import { ResultFooter } from './ResultFooter';

const EXERCISE = 'whole-course--lvm';
const text = asTranslated('The website works.');

const GOALS: Goal[] = [
  { id: 'built', level: 'required', latched: false, text, weight: 6 },
  { id: 'earlier', level: 'required', latched: false, text, weight: 0, guard: true, penalty: 100 },
];

function showFailure(unmet: string, done: boolean): void {
  const verdicts = GOALS.map(
    ({ id }) => ({ goal: id, verdict: id === unmet ? 'unmet' : 'met', reason: text }) as const,
  );
  const exam = { passed: false, faults: [] };
  const lab: LabView = { id: EXERCISE, machines: [], goals: GOALS, verdicts, hints: [], exam };
  const marks = { [EXERCISE]: { met: 0, of: 1, done, examPassed: done } };
  useSession.setState({ view: { ...EMPTY_VIEW, labs: parts, labId: EXERCISE, marks } });

  render(
    <main>
      <PartNotes lab={lab} outcome={outcomeOf(lab, null)} />
      <ResultFooter action="back" isClosed={false} isRefused />
    </main>,
  );
}

beforeEach(() => useSettings.setState({ language: 'en' }));

test('an exercise that was passed says so after a failure, and still leads on', async () => {
  showFailure('built', true);

  expect(await screen.findByRole('button', { name: /^Next step/ }, { timeout: 20_000 })).toHaveClass('primary');
  expect(screen.getByRole('main')).toHaveTextContent('that still counts');
  expect(screen.getByRole('main')).not.toHaveTextContent('earns no points');
});

test('a guard that costs all points is named', () => {
  showFailure('earlier', false);

  expect(screen.getByRole('main')).toHaveTextContent(/^Your present work earns no points .*“The website works\.”/);
  expect(screen.getByRole('button', { name: 'Back to the text' })).toHaveClass('primary');
});
