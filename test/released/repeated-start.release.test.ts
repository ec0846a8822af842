import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { labCatalogue as courseCatalogue } from '../../src/cli/labs';
import { checkResult } from '../../src/engine/class/check';
import { readAs } from '../../src/engine/class/code';
import { handIn } from '../../src/engine/class/hand-in';
import { resultSchema } from '../../src/engine/class/result';
import { resume } from '../../src/engine/class/resume';
import { realWallClock } from '../../src/engine/clock/wall-clock';
import { Engine } from '../../src/engine/engine';
import { labCatalogue } from '../../src/engine/labs/catalogue';
import { ImportedLabs } from '../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../src/engine/persistence/stores';
import { stageOf } from '../../src/engine/replay/stage-of';
import { simulations } from '../../src/engine/simulations';
import type { LabFiles } from '../../src/lab/format/files';
import { unpackZip } from '../../src/lab/format/pack';
import { studentEdition } from '../../src/lab/format/student-edition';

vi.setConfig({ testTimeout: 900_000 });

const specimen = (name: string) => readFileSync(new URL(`0.13.0/${name}`, import.meta.url));
const FULL = specimen('package-full.code.txt').toString().trim();
const HALF = specimen('package-half.code.txt').toString().trim();
const OLD_EDITION = unpackZip(specimen('package-lab.zip'));
const CLASS_DONE = specimen('class-done.code.txt').toString().trim();
const CLASS_LAB = unpackZip(specimen('class-lab.zip'));
const CLASS_EDITION = { ...studentEdition(CLASS_LAB), 'before.sh': CLASS_LAB['before.sh']!.repeat(4) };

const course = courseCatalogue();
const LISTED = course.labs.map((lab) => ({ ...lab, prepared: true }));
const LAB = await course.files('cluster-logging');

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function browser() {
  const store = memoryStore();
  const labs = labCatalogue(LISTED, (id) => course.files(id));
  const options = { factory: simulations, labs, store, world: 'bare', seed: () => 1, emit: () => {} };
  const engine = new Engine({ ...options, wallClock: realWallClock() });
  engines.push(engine);
  await engine.start(null, false);
  const stage = stageOf(engine, simulations);
  const check = (code: string, files = LAB, regrade = false) =>
    checkResult(readAs(resultSchema, code), files, stage, { regrade });
  return {
    check,
    launch: async (files: LabFiles) =>
      expect((await new ImportedLabs(engine, store).add({ files, student: 'Eve' })).problems).toEqual([]),
    resume: (code: string) => resume(engine, stage, code),
    points: async (files = LAB) => (await check((await handIn(engine, stage, 'Eve', true)).code, files)).score.points,
  };
}

test("a result from 0.13.0's package keeps its grade, unless it is regraded", async () => {
  const { check } = await browser();
  expect(await check(FULL)).toMatchObject({ score: { points: 5, passed: true }, gradedBy: { kind: 'released' } });
  expect(await check(FULL, LAB, true)).toMatchObject({ score: { passed: false }, gradedBy: { kind: 'regraded' } });
});

test("the course's earlier goals don't grade it in an instructor's changed copy", async () => {
  const { check } = await browser();
  const own = { ...LAB, 'lab.yaml': LAB['lab.yaml']!.replace('2250', '2251') };
  await expect(check(FULL, own)).rejects.toMatchObject({ refused: { reason: 'unverified' } });
});

test('a replaced package continues the work that the browser has', async () => {
  const { launch, resume, points } = await browser();
  await launch(OLD_EDITION);
  expect(await resume(HALF)).toBe('resumed');
  await launch(studentEdition(LAB));
  expect(await points()).toBe(2);
  expect(await resume(HALF)).toBe('nothing-new');
});

test('a replaced package continues the work that only the LMS has', async () => {
  const { launch, resume, points } = await browser();
  await launch(studentEdition(LAB));
  expect(await resume(HALF)).toBe('resumed');
  expect(await points()).toBe(2);
});

test("work from 0.13.0's live class, which made an edition of an edition, goes on in the corrected course", async () => {
  const { launch, resume, points } = await browser();
  await launch(CLASS_EDITION);
  expect(await resume(CLASS_DONE)).toBe('resumed');
  await launch(studentEdition(CLASS_LAB));
  expect(await points(CLASS_LAB)).toBe(2);
});

test("a result from 0.13.0's live class is recognised by the instructor's own lab", async () => {
  const { launch, resume } = await browser();
  await launch(studentEdition(CLASS_LAB));
  expect(await resume(CLASS_DONE)).toBe('resumed');
});
