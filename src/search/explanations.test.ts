import { expect, test } from 'vitest';
import type { CureTrial, CureVerdict } from './cure';
import { Explanations } from './explanations';
import type { SearchWorker } from './protocol';

/** Explains one harm on workers whose cures end with these verdicts, each after as many pauses as it has schedules. */
async function explained(planned: readonly CureVerdict[], workers: number, cancelAfter = Number.POSITIVE_INFINITY) {
  const cures = planned.map(() => ({}) as CureTrial);
  const seen = { verdicts: [] as readonly CureVerdict[], played: 0, busy: new Set<number>() };
  const worker = (id: number): SearchWorker => {
    let [verdict, played]: [CureVerdict | undefined, number] = [undefined, 0];
    return async (request) => {
      if ('leads' in request) return request.findsCures ? { cures } : { findings: [] };
      if ('verdicts' in request) {
        seen.verdicts = request.verdicts;
        return { findings: [] };
      }
      if ('cure' in request) [verdict, played] = [planned[cures.indexOf(request.cure)], 0];
      seen.busy.add(id);
      seen.played++;
      return ++played === verdict?.schedules ? { verdict } : {};
    };
  };
  const all = new Explanations([{ kind: 'stays-down', leads: [], findsCures: true }], () => seen.played >= cancelAfter);
  for (const job of Array.from({ length: workers }, (_, id) => all.employ(worker(id)))) await job;
  return { ...seen, kinds: [...all.found.keys()] };
}

const works = (schedules: number) => ({ schedules, isAll: true });
const fails = (schedules: number) => ({ schedules, isAll: false });

test.each([1, 2, 4])('%i workers take the first cure that works, not the quickest', async (workers) => {
  const { verdicts, played, busy } = await explained([fails(20), works(50), works(10), fails(1000)], workers);
  expect(verdicts).toEqual([fails(20), works(50)]);
  expect(busy.size).toBe(workers);
  expect(played).toBeLessThan(100);
});

test('cancelling stops the workers that try cures, and wakes the idle ones', async () => {
  const result = await explained([fails(2), works(1000)], 3, 30);
  expect(result).toMatchObject({ verdicts: [], played: 30, kinds: ['stays-down'] });
});
