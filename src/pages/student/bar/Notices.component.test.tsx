import { render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { EMPTY_VIEW, type PublicView } from '../../../engine/view';
import { useSession } from '../../shared/state/session';
import { DangerBanner } from './DangerBanner';
import { Notices } from './Notices';

vi.mock('../backup/world-files', () => ({ exportWorld: vi.fn() }));

function show(part: Partial<PublicView>) {
  useSession.setState({ view: { ...EMPTY_VIEW, ...part } });
  return render(
    <>
      <DangerBanner />
      <Notices />
    </>,
  );
}

test('there is no row while there is nothing to say', () => {
  expect(show({}).container).toBeEmptyDOMElement();
});

test.each([true, false])('unsaved work is an alert, with a backup if copies are offered: %s', (offersCopies) => {
  show({
    saving: { ...EMPTY_VIEW.saving, state: 'failed', reason: 'disk-full' },
    policy: { ...EMPTY_VIEW.policy, offersCopies },
  });

  expect(screen.getByRole('alert')).toHaveTextContent('the disk is full');
  expect(screen.queryAllByRole('button', { name: 'Download a backup' })).toHaveLength(offersCopies ? 1 : 0);
});

test('danger to data is an alert', () => {
  const violation = { kind: 'diverged', what: 'r0', machines: ['node1', 'node2'], isSplitBrain: true } as const;
  show({ health: { ...EMPTY_VIEW.health, state: 'split-brain', violations: [violation] } });

  expect(screen.getByRole('alert')).toHaveTextContent('The copies on node1 and node2 have diverged');
});
