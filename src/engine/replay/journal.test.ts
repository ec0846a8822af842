import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runOf } from '../class/run';
import type { Moment, Origin } from './input-log';
import { foldJournal, type JournalEntry, journalBetween } from './journal';

const begun = (origin: Origin): Moment => ({ branch: { origin, entries: [], release: '1.2.0' }, entries: 0, time: 0 });
const started = (seed: number) => begun({ start: { lab: 'a', world: 'bare', seed } });

function typed({ branch, time }: Moment, data: string): Moment {
  branch.entries.push({ time, deed: { kind: 'keys', terminal: 0, data } });
  return { branch, entries: branch.entries.length, time: time + 10 };
}

test('a journal gives back the log after any typing, waiting, undo, reload and reset', async () => {
  const step = fc.tuple(fc.constantFrom('type', 'wait', 'undo', 'reload', 'reset'), fc.nat(50));
  const property = fc.property(fc.array(step, { minLength: 20, maxLength: 30 }), (steps) => {
    let moment = started(0);
    const past = [moment];
    const journal: JournalEntry[] = journalBetween(null, moment);

    for (const [kind, number] of steps) {
      const known = moment;
      if (kind === 'type') moment = typed(moment, String(number));
      if (kind === 'wait') moment = { ...moment, time: moment.time + number };
      if (kind === 'undo') moment = begun({ from: past[number % past.length] as Moment, patches: [] });
      if (kind === 'reload') moment = begun({ from: structuredClone(moment) });
      if (kind === 'reset') moment = started(number % 2);
      past.push(moment);

      journal.push(...JSON.parse(JSON.stringify(journalBetween(known, moment))));
      expect(runOf(foldJournal(journal) as Moment)).toEqual(runOf(moment));
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 50 });
});

test('a copy of a log is continued without repeating its input', () => {
  const first = typed(started(1), 'ls\r');
  const second = typed(begun({ from: structuredClone(first) }), 'pwd\r');

  expect(journalBetween(first, second)).toMatchObject([{ branch: 1, input: [{ deed: { data: 'pwd\r' } }] }]);
});

test('a journal with a gap is refused', () => {
  const first = typed(started(1), 'a');

  expect(() => foldJournal(journalBetween(first, typed(first, 'b')))).toThrow('the journal has a gap');
});
