import { expect, test } from 'vitest';
import { chooseDrill } from '../../src/drills/choose';
import { codeOf } from '../../src/drills/code';
import { builtInCauses } from '../../src/drills/library';
import { labOfCode } from '../../src/drills/link';
import { releasedDrills } from '../../src/drills/released/revisions';
import { handIn } from '../../src/engine/class/hand-in';
import { stageOf } from '../../src/engine/replay/stage-of';
import { labRevision } from '../../src/lab/format/revision';
import { parseScript } from '../../src/simulation/scripts/script';
import { temporaryFile } from '../cases/quorate';
import { expectGrades, SLOW } from './grading';
import { Visit } from './visit';

test('work on unlabelled data goes on when its link is opened again, and passes on that start', SLOW, async () => {
  const wish = { seed: 1, cause: 'wrong-fstype', base: 'drbd', difficulty: 'beginner' } as const;
  const files = labOfCode(codeOf(chooseDrill(builtInCauses(), wish)));
  const [released] = releasedDrills(files);
  const earlierLab = { ...JSON.parse(released!.files['lab.yaml']!), format: 2, grading: 12 };
  const earlier = { ...released!.files, 'lab.yaml': JSON.stringify(earlierLab) };
  expect(labRevision(earlier)).toBe(released!.revision);

  const visit = await Visit.open();
  const { engine } = visit;
  await visit.importedLabs.add({ files: earlier });
  for (const { machine, command } of parseScript(files['solution.sh']!)) await visit.type(machine, command);

  const { lab } = await visit.importedLabs.add({ files });
  expect([engine.lab, engine.world.enforcesLabels]).toEqual([lab, undefined]);
  await visit.expectVerdicts({ service: 'met' });

  const result = await handIn(engine, stageOf(engine, engine.options.factory), 'Student', true);
  const file = temporaryFile('result.json', result.file);
  await expectGrades(files, [{ file, name: 'Student', standing: 'passed', points: '1 / 1' }]);
});
