import { expect, onTestFinished, test, vi } from 'vitest';
import { Checker, type Grading } from './checkers';

const LABEL = { name: 'A', date: '', lab: 'lvm', release: '1.3.0' };
const RECORDED = { verdicts: { goal: 'met' }, steps: [] };

const claim = vi.hoisted(() => vi.fn());
const check = vi.hoisted(() => vi.fn().mockRejectedValue(new Error('no memory')));
const end = vi.hoisted(() => vi.fn());

vi.mock('../shared/state/worker', () => ({ startWorker: () => null }));
vi.mock('../shared/state/remote', () => ({
  remote: () => ({
    calls: { label: async () => ({ label: LABEL }), check, claim },
    end,
  }),
}));

const grading = { lab: { id: 'lvm', files: {} }, seconds: 60, regrade: false } as Grading;
const graded = () => new Checker().grade({ source: 'file', text: '' }, grading, new Map());
const CRASH = { reason: 'crash', about: 'no memory' };

test('a result that crashes the worker keeps its claim', async () => {
  claim.mockResolvedValue({ recorded: RECORDED });

  expect(await graded()).toMatchObject({ refused: CRASH, recorded: RECORDED });
});

test('the time limit starts again with each earlier part of a lab with steps', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  end.mockClear();
  check.mockImplementationOnce(async (...params) => {
    for (let part = 0; part < 3; part++) {
      vi.advanceTimersByTime(50_000);
      params.at(-1)();
    }
    expect(end).not.toHaveBeenCalled();

    vi.advanceTimersByTime(70_000);
    return {};
  });

  expect(await graded()).not.toHaveProperty('refused');
  expect(end).toHaveBeenCalledOnce();
});

test('if its claim crashes the next worker too, the first failure is shown', async () => {
  claim.mockRejectedValue(new Error('again'));

  expect(await graded()).toEqual({ source: 'file', text: '', label: LABEL, refused: CRASH });
});
