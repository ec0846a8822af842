import { fireEvent, render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { useDraft } from '../drafts/draft';
import { ClusterStep } from './ClusterStep';
import { newSteps } from './steps';

vi.mock('../drafts/draft-store', () => ({ draftStore: { put: async (draft: unknown) => draft } }));
vi.mock('./scenario-worker', () => ({}));

const LINE = { machine: 'node1', user: 'root', command: 'pcs node standby', pause: 0, status: 0 };

test.each([
  [[LINE], false, 'after-practice-pair'],
  [[LINE], true, 'after-practice-trio'],
  [[], false, 'after-practice-trio'],
])('with the lines %j and the answer %s, a click on another cluster leaves %s', (damage, answer, world) => {
  vi.stubGlobal('confirm', () => answer);
  useDraft.setState({ steps: { ...newSteps('a'), recordings: { damage, repair: [] } } });
  render(<ClusterStep />);

  fireEvent.click(screen.getByRole('button', { name: /^Three nodes/ }));

  expect(useDraft.getState().steps?.scenario.cluster.world).toBe(world);
});
