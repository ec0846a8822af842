import { expect, test } from 'vitest';
import { sampleSizes } from '../kernel/test-runs';
import { SYMPTOMS } from './cause';
import { chooseDrill } from './choose';
import { codeOf, drillOfCode } from './code';
import { type Drill, DrillError, difficultyOf, symptomOf } from './drill';
import { builtInCauses } from './library';
import { DIFFICULTIES, TOPIC_IDS } from './topics';

const library = builtInCauses();
const SEEDS = Array.from({ length: 300 }, (_, at) => at * 7919);

test('the library covers every topic, and fencing most of all', () => {
  expect(library.length).toBeGreaterThanOrEqual(40);
  expect(new Set(library.map(({ topic }) => topic))).toEqual(new Set(TOPIC_IDS));
  expect(library.filter(({ topic }) => topic === 'fencing').length).toBeGreaterThanOrEqual(12);
});

test.each(TOPIC_IDS)('%s has drills of every difficulty', (topic) => {
  for (const difficulty of DIFFICULTIES) {
    const drill = chooseDrill(library, { seed: 5, topic, difficulty });
    expect([drill.causes[0].topic, difficultyOf(drill)]).toEqual([topic, difficulty]);
  }
});

for (const { size, options } of sampleSizes(60, SEEDS.length))
  test(`no cause of ${size} drills breaks what another breaks, or needs`, options, () => {
    const sizes = new Set<number>();
    for (const seed of SEEDS.slice(0, size)) {
      const { causes, hasIncident } = chooseDrill(library, { seed });
      const broken = causes.flatMap(({ breaks = [] }) => breaks);
      const needed = [
        ...((hasIncident && causes[0].incident?.needs) || []),
        ...causes.flatMap(({ needs = [] }) => needs),
      ];
      expect(new Set(broken).size).toBe(broken.length);
      expect(
        causes.slice(1).flatMap(({ breaks = [] }) => breaks.filter((ability) => needed.includes(ability))),
      ).toEqual([]);
      sizes.add(causes.length);
    }
    expect([...sizes].sort()).toEqual([1, 2, 3]);
  });

test('no cause is drawn far more often than the others, and every kind of ticket occurs', () => {
  const drills = Array.from({ length: 1000 }, (_, seed) => chooseDrill(library, { seed }));
  const share = (has: (drill: Drill) => boolean) => drills.filter(has).length / drills.length;
  for (const cause of library)
    expect(
      share(({ causes }) => causes.includes(cause)),
      cause.id,
    ).toBeLessThan(0.07);
  for (const symptom of SYMPTOMS)
    expect(
      share((drill) => symptomOf(drill) === symptom),
      symptom,
    ).toBeGreaterThan(0.005);
});

test('a code names the same drill in a library that has grown, and tells no cause', () => {
  const grown = [...library.map((cause) => ({ ...cause, id: `${cause.id}-new` })), ...library];
  for (const seed of SEEDS.slice(0, 50)) {
    const drill = chooseDrill(library, { seed });
    expect(codeOf(drill)).toMatch(/^\d+-[a-z0-9]+$/);
    expect(drillOfCode(grown, codeOf(drill))).toEqual({ ...drill, codeEdition: 7 });
  }
});

test.each(['', '12', '12-abc', '12-zzzzzz', '-1-zzzzzz'])('"%s" is no code', (code) => {
  expect(drillOfCode(library, code)).toBeNull();
});

test('a cause on a cluster that it does not fit is refused', () => {
  expect(() => chooseDrill(library, { seed: 1, cause: 'lock-table', base: 'pair' })).toThrow(DrillError);
});
