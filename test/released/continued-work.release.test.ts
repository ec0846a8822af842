import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { handIn } from '../../src/engine/class/hand-in';
import { openRun } from '../../src/engine/replay/shared-run';
import { stageOf } from '../../src/engine/replay/stage-of';
import type { LabFiles } from '../../src/lab/format/files';
import { unpackZip } from '../../src/lab/format/pack';
import { labAt } from '../../src/pages/class/lab-address';
import { temporaryFile } from '../cases/quorate';
import { expectGrades, SLOW } from './grading';
import { hashOf, type Progress, storedWork, textOf } from './stored';
import { Visit } from './visit';

async function openLab(visit: Visit, lab: string | LabFiles, student?: string): Promise<void> {
  if (typeof lab === 'string') await visit.engine.openLab(lab, student);
  else expect(await visit.importedLabs.add({ files: lab, student })).toMatchObject({ problems: [] });
}

async function expectToContinue(visit: Visit, { goals, goon, after }: Progress): Promise<void> {
  await visit.expectVerdicts(goals);
  await visit.expectOutputs(goon, 'm');
  await visit.expectVerdicts(after);
  expect(visit.failures).toEqual([]);
}

/** The browser tests open every lab and run, which is all that the others ask for. */
const goesOn = ({ goon = [] }: Progress) => goon.length > 0;

for (const { name, folder, link, zip, student, ...progress } of storedWork('lab').filter(goesOn))
  test(`${name}: the lab can be worked on`, SLOW, async () => {
    const visit = await Visit.open();
    const lab = zip ? unpackZip(readFileSync(join(folder, zip)), zip) : await labAt(hashOf(folder, link));
    await openLab(visit, lab, student && decodeURIComponent(student));

    await expectToContinue(visit, progress);
  });

for (const { name, folder, link, lab, ...progress } of storedWork('run').filter(goesOn))
  test(`${name}: the run can be continued`, SLOW, async () => {
    const visit = await Visit.open();
    if (lab) await openLab(visit, await labAt(hashOf(folder, lab)));

    const run = hashOf(folder, link).replace('#run=', '');
    expect(await openRun(visit.engine, run, visit.engine.options.factory)).toMatchObject({ error: null });
    await expectToContinue(visit, progress);
  });

for (const { name, folder, lab, storage, ...work } of storedWork('work'))
  test(`${name}: the work can be finished and handed in`, SLOW, async () => {
    const { student = 'Student', standing = 'passed', points, note, ...progress } = work;
    const { idb, databases = [idb] } = JSON.parse(textOf(folder, storage));
    const visit = await Visit.open(
      databases.find(({ stores }: { stores: object }) => 'worlds' in stores).stores.worlds,
    );
    await expectToContinue(visit, progress);

    const { engine } = visit;
    const result = await handIn(engine, stageOf(engine, engine.options.factory), student, true);
    const file = temporaryFile('result.json', result.file);
    const paper = { file, specimen: join(folder, storage), name: student, standing, points, note };
    await expectGrades(await labAt(hashOf(folder, lab)), [paper]);
  });
