import { render } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import type { ExamResult } from '../../../../engine/ports';
import type { LabView } from '../../../../engine/view';
import { asTranslated } from '../../../../text/translated';
import { useSettings } from '../../../shared/state/settings';
import { useChosenTile } from './chosen-tile';
import { TileReport } from './TileReport';

// The engine runs in a worker, and nothing is laid out to scroll to.
vi.mock('../../../shared/state/engine');
vi.mock('../../lab/scrolling');

const name = asTranslated('A cut link');
const RESULT: ExamResult = {
  passed: false,
  faults: [],
  unscored: [{ id: 'cut', title: name, verdict: 'passed', detail: asTranslated('Clients are served.'), watchedMs: 1 }],
  tiles: [{ id: 'cut', picture: 'link', name, state: 'unjudged', trials: ['cut'], failures: [], played: 'cut' }],
};

function reportOf(isExamOutdated: boolean): HTMLElement {
  const lab: LabView = { id: 'lab', machines: [], goals: [], verdicts: [], hints: [], exam: RESULT, isExamOutdated };
  return render(<TileReport lab={lab} result={RESULT} />).container;
}

beforeEach(() => {
  useSettings.setState({ language: 'en' });
  useChosenTile.setState({ id: 'cut' });
});

test('a trial that unfinished work has not failed repeats no sentence of success', () => {
  expect(reportOf(false)).toHaveTextContent(/^This test assumes that the goals are met, so it can’t be passed yet\.$/);
});

test('a stored tile says that it plays the changed work', () => {
  expect(reportOf(true)).toHaveTextContent('played on your machines as they are now');
});
