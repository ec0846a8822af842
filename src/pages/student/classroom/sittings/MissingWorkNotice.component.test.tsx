import { fireEvent, render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import type { SittingState, SittingWork } from '../../../../classroom/sittings/protocol';
import { download } from '../../../shared/files/download';
import type { Membership } from '../live/membership';
import { MissingWorkNotice } from './MissingWorkNotice';
import { useSitting } from './state';

const MEMBER: Membership = { id: 'a', name: 'Student A', code: 'A', invitation: '', course: 0 };
const SITTING: SittingState = { id: 'S', lab: 'midterm', number: 1, startedAt: 0, deadline: 9, hasLateInput: false };
const DEEDS = [
  { kind: 'open', terminal: 1, machine: 'node1', columns: 80, rows: 24 },
  { kind: 'keys', terminal: 1, data: 'pcs status\r' },
];
const WORK: SittingWork = {
  now: 0,
  sitting: SITTING,
  paper: { id: 'midterm', revision: 'sealed', files: { 'en.md': '# Repair the cluster' } },
  seed: 0,
  entries: [
    {
      branch: 0,
      begins: { root: { start: { lab: 'midterm', world: 'bare', seed: 0 } } },
      kept: 0,
      input: DEEDS.map((deed) => ({ time: 0, deed })),
      end: { time: 0 },
    },
  ],
};
const OPEN = { sitting: SITTING, phase: 'running', secondsLeft: 9, isSent: false, isStorageFailing: false } as const;

vi.mock('./sitting', () => ({ openWork: () => WORK }));
vi.mock('../../../shared/files/download', () => ({ download: vi.fn() }));

test.each([
  ['an open sitting', { open: { ...OPEN, problem: 'missing' }, missing: undefined }],
  ['a closed page', { open: undefined, missing: { student: 'a', works: [WORK] } }],
] as const)('the work of %s that the server lacks is saved for the instructor', async (_, state) => {
  vi.mocked(download).mockClear();
  useSitting.setState(state);
  render(<MissingWorkNotice member={MEMBER} />);
  expect(screen.getByRole('alert')).toHaveTextContent('The class server lacks your work in “midterm”');

  fireEvent.click(screen.getByRole('button', { name: 'Save the work' }));
  await vi.waitFor(() => expect(download).toHaveBeenCalled(), { timeout: 30_000 });
  expect(vi.mocked(download).mock.lastCall?.[1]).toMatch(/^Student A.*node1# pcs status.*Repair the cluster/s);
});

test.each([
  ['another student’s work', { open: undefined, missing: { student: 'b', works: [WORK] } }],
  ['a sitting that goes on again', { open: OPEN, missing: { student: 'a', works: [WORK] } }],
] as const)('nothing is said of %s', (_, state) => {
  useSitting.setState(state);
  render(<MissingWorkNotice member={MEMBER} />);

  expect(screen.queryByRole('alert')).toBeNull();
});
