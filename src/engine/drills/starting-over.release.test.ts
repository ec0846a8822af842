import { expect, onTestFinished, test } from 'vitest';
import { SET_FILE } from '../../drills/lab-files';
import { linkedLab } from '../../drills/linked-lab';
import { labOfStudent } from '../../drills/student-lab';
import { studentSeed } from '../../lab/format/variables';
import { checkResult } from '../class/check';
import { handIn } from '../class/hand-in';
import { runOf } from '../class/run';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { previewUpdate } from '../portfolio/carry-over';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';

const STUDENT = 'Student 54';
const DRILL_SET = 'set-6-518307-constraints-beginner';
const EXAM_SET = 'exam-set-1-5-30-2';

async function openPage(store = memoryStore()) {
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 7, emit: () => {} });
  onTestFinished(() => engine.close());
  await engine.start(null, false);

  const labs = new ImportedLabs(engine, store);
  await labs.restore();
  return { engine, labs, store };
}

test.each([DRILL_SET, EXAM_SET])('starting %s over after a reload keeps the student’s seed', async (code) => {
  const first = await openPage();
  const { lab } = await first.labs.add({ files: await linkedLab(code), student: STUDENT });
  await first.engine.save();
  await first.engine.close();

  const { engine } = await openPage(first.store);
  await engine.reset();

  expect(runOf(engine.timeline.log.moment)?.start).toMatchObject({ lab, seed: studentSeed(STUDENT) });
});

test('a drill whose start had a random seed is recognised as its student’s, and nobody else’s', async () => {
  const set = await linkedLab(DRILL_SET);
  const { engine, labs } = await openPage();
  await labs.add({ files: await labOfStudent(set, studentSeed(STUDENT)) });

  const stage = stageOf(engine, simulations);
  const checkAs = async (name: string) =>
    checkResult(JSON.parse((await handIn(engine, stage, name, false)).file), set, stage);

  expect(await checkAs(STUDENT)).toMatchObject({ otherValues: false });
  expect(await checkAs('Student 55')).toMatchObject({ otherValues: true });
});

test.each([DRILL_SET, EXAM_SET])('%s is an update of a student’s draw only once it is replaced', async (code) => {
  const files = await linkedLab(code);
  const { engine, labs } = await openPage();
  const lab = await labs.keep(await labOfStudent(files, studentSeed(STUDENT)));
  const replaced = { ...files, [SET_FILE]: JSON.stringify({ ...JSON.parse(files[SET_FILE]!), seed: 99 }) };

  expect(await previewUpdate(engine, lab, files, STUDENT)).toBeNull();
  expect(await previewUpdate(engine, lab, replaced, STUDENT)).toEqual({ keepsMachines: false });
});
