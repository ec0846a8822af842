import { act, fireEvent, render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { practiceCluster } from '../../../authoring/scenario/edit';
import { useDraft } from '../drafts/draft';
import { useNotice } from '../notices';
import { ClusterStep } from './ClusterStep';
import { newSteps } from './steps';

vi.mock('../drafts/draft-store', () => ({ draftStore: { put: async (draft: unknown) => draft } }));
const ownCluster = vi.hoisted(() => vi.fn());
vi.mock('./scenario-worker', () => ({ runInWorker: (job: (calls: unknown) => unknown) => void job({ ownCluster }) }));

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

test('the notice that there is no saved cluster goes once one has been found', async () => {
  useDraft.setState({ steps: newSteps('a') });
  render(<ClusterStep />);
  const press = () => act(async () => fireEvent.click(screen.getByRole('button', { name: /^My current cluster/ })));

  await press();
  expect(useNotice.getState().text).toContain('no saved cluster');

  ownCluster.mockResolvedValue(practiceCluster('pair'));
  await press();
  expect(useNotice.getState().text).toBe('');
});
