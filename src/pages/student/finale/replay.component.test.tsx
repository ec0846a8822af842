import { act, render, screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { EMPTY_VIEW, type PlaybackView, type PublicView } from '../../../engine/view';
import type { MachineView } from '../../../views/cluster-view';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { DangerBanner } from '../bar/DangerBanner';
import { FaultMenu } from '../bar/FaultMenu';
import { TabMark } from '../dock/TabMark';
import { ActiveFaults } from '../faults/ActiveFaults';

const REPLAY: PlaybackView = { trial: 'power', elapsed: 0, over: false };
const BROKEN: Partial<PublicView> = {
  machines: { node1: { name: 'node1', power: 'off', state: 'off' } as MachineView },
  repairs: [{ kind: 'cable', machine: 'node2', nic: 'eth1', plugged: true }],
};
const DIVERGED = { kind: 'diverged', what: 'r0', machines: ['node1', 'node2'], isSplitBrain: true } as const;

const show = (part: Partial<PublicView>) => act(() => useSession.setState({ view: { ...EMPTY_VIEW, ...part } }));

/** The tab's mark, the count of faults and the list of them. */
const shown = () => [
  screen.queryByRole('img') !== null,
  screen.queryByRole('button', { name: 'Faults 1' }) !== null,
  screen.queryByRole('listitem') !== null,
];

beforeEach(() => {
  useSettings.setState({ language: 'en' });
  show({});
  render(
    <>
      <TabMark machine="node1" />
      <FaultMenu open={() => {}} />
      <ActiveFaults title="Active" />
      <DangerBanner />
    </>,
  );
});

test('what happens in a replay is not told of the student’s cluster', () => {
  show({ ...BROKEN, playback: REPLAY });
  expect(shown()).toEqual([false, false, false]);

  show({ health: { ...EMPTY_VIEW.health, state: 'split-brain', violations: [DIVERGED] }, playback: REPLAY });
  expect(screen.queryByRole('alert')).toBeNull();
});

test('the student’s own faults stay in sight during a replay', () => {
  show(BROKEN);
  show({ playback: REPLAY });

  expect(shown()).toEqual([true, true, true]);
});

test('a copy that is being debugged has the terminals and the faults', () => {
  show({ ...BROKEN, playback: { ...REPLAY, isDebugging: true } });

  expect(shown()).toEqual([true, true, true]);
});
