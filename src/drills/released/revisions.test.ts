import { expect, test } from 'vitest';
import pinned from '../../../content/drills/revisions.txt?raw';
import { RELEASE_ONLY } from '../../kernel/test-runs';
import { labPrint } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { canonical } from '../../lab/format/revision';
import { studentSeed } from '../../lab/format/variables';
import type { Cause } from '../cause';
import { chooseDrill, formsOf } from '../choose';
import { codeOf } from '../code';
import { EDITION } from '../edition';
import { builtInCauses } from '../library';
import { labOfCode } from '../link';
import { definitionsOf } from './definitions';
import { type ReleasedDrill, releasedDrills, releasedRevision } from './revisions';

// Results name these revisions, so never update a hash. If one differs, undo your change in content/drills/released.yaml.

const printOf = (revisions: string[]) => labPrint({ revisions: revisions.join() });

const linksOf = (release: string, causes: readonly Cause[]) =>
  causes.flatMap((cause) => formsOf(cause, 1)).map((drill) => releasedRevision(release, drill, 'drill'));

function setOf(release: string, code: string, seed?: number): ReleasedDrill {
  for (const each of releasedDrills(labOfCode(code), seed)) if (each.release === release) return each;
  throw new Error(`${release} has no ${code}`);
}

/** The lines of revisions.txt for these causes, and for some sets. */
function revisionLines(causes: readonly Cause[]): string[] {
  const lines = causes.map((cause) => `${cause.id} ${printOf(linksOf('0.4.0', [cause]))}`);
  for (const code of ['set-1-1-any-any', 'set-1-4711-fencing-advanced', 'set-1-99-lvm-intermediate'])
    for (const name of ['김민준', 'Ada', '20231234'])
      lines.push(`${code} ${name} ${setOf('0.4.0', code, studentSeed(name)).revision}`);
  return lines;
}

test('a sample of the revisions of 0.4.0 can be rebuilt', () => {
  const sample = definitionsOf('0.4.0').causes.filter((_, at) => at % 10 === 0);
  for (const line of revisionLines(sample)) expect(pinned).toContain(line);
});

test('the revisions of 0.4.0 can be rebuilt', RELEASE_ONLY, () => {
  expect(revisionLines(definitionsOf('0.4.0').causes)).toEqual(pinned.trim().split(/\r?\n/));
});

test('the links of 0.5.0 to 0.7.0 can be rebuilt', RELEASE_ONLY, () => {
  const causes = definitionsOf('0.7.0').causes.filter(({ edition = 1 }) => edition <= 2);
  expect(printOf(linksOf('0.7.0', causes))).toBe('a989c976a2c4052f');
});

test('the sets of 0.5.0 to 0.7.0 can be rebuilt', RELEASE_ONLY, () => {
  const codes = Array.from({ length: 40 }, (_, seed) => `set-2-${seed}-${seed % 2 ? 'agents' : 'any'}-any`);
  expect(printOf(codes.map((code) => setOf('0.7.0', code).revision))).toBe('8ee5fc135767b66c');
});

test('the links of 0.8.1 can be rebuilt', RELEASE_ONLY, () => {
  expect(printOf(linksOf('0.8.1', definitionsOf('0.8.1').causes))).toBe('c4885b153f78b022');
});

test('the sets of 0.8.1 can be rebuilt, and read', () => {
  const sets = Array.from({ length: 12 }, (_, seed) => setOf('0.8.1', `set-3-${seed}-any-advanced`));
  expect(printOf(sets.map(({ revision }) => revision))).toBe('d0488a7043f1e70d');
  for (const { files } of sets) expect(readLab(null, files).exam.length).toBeGreaterThan(1);
});

// The exam of a drill with several causes contains their cures, in an order that follows from what they break and need.
test.each([
  ['0.8.1', '784acaa85a5af72f'],
  ['0.12.2', '385384ef30ca46c1'],
])('the causes of %s combine as they did', (release, hash) => {
  const fields = definitionsOf(release).causes.map(({ cure, breaks, needs }) => ({ cure, breaks, needs }));
  expect(labPrint({ causes: canonical(fields) })).toBe(hash);
});

test.each([
  ['805596-ogb9hnv2fvb4', 'afca4110c223f69a'],
  ['267012-c16i81', '89a91737ea531432'],
  ['set-5-1-any-advanced', '687b58e55d392135'],
  ['set-5-7-any-any', 'ed521ed727179660'],
  ['set-4-2-any-any', '486821917a37b4b0'],
])('the link %s knows its revision of 0.13.0', (code, revision) => {
  expect(setOf('0.13.0', code).revision).toBe(revision);
});

test('a new link or set has no form from before its edition, whose start might be easier', () => {
  const drill = chooseDrill(builtInCauses(1), { seed: 1 });
  for (const files of [labOfCode(codeOf(drill)), labOfCode(`set-${EDITION}-1-any-any`)])
    expect([...releasedDrills(files)].map(({ release }) => release)).toEqual(['1.4.0']);
});

test("a drill of 0.4.0 gets today's goals and test, without the guard of approved changes that it never had", () => {
  const { goals, exam } = readLab(null, setOf('0.4.0', '4711-dk00nd').files);

  expect(goals.map(({ id }) => id)).toEqual(['service', 'keep']);
  expect(exam.map(({ id }) => id)).toEqual(readLab(null, labOfCode('4711-dk00nd')).exam.map(({ id }) => id));
});

test('the earlier form of a drill enforces labels only if a cause is about them', () => {
  const isEnforced = (cause: string) => {
    const code = codeOf(chooseDrill(builtInCauses(), { seed: 1, cause, difficulty: 'beginner' }));
    return readLab(null, setOf('1.4.0', code).files).enforcesLabels;
  };

  expect(['permissive-node', 'forgotten-ban'].map(isEnforced)).toEqual([true, false]);
});
