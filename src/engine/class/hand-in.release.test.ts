import { expect, onTestFinished, test } from 'vitest';
import { tinyLab } from '../../lab/grading/testing';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { migrateTest } from '../persistence/migrate-stored';
import { memoryStore } from '../persistence/stores';
import { authorOutage } from '../playback/author-trials';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { handIn } from './hand-in';

const FAILOVER = {
  id: 'failover',
  title: 'T',
  weight: 1,
  do: [{ powerOff: 'runs(web)' }],
  expect: [{ holds: "runs('web') != ''", text: 'E', within: 60 }],
};

test('a test that was passed by handing in has its tiles', { timeout: 600_000 }, async () => {
  const store = memoryStore();
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  const { files } = tinyLab(undefined, { format: 7, world: 'after-practice-trio', exam: [FAILOVER] });
  expect((await new ImportedLabs(engine, store).add({ files })).problems).toEqual([]);

  const { file } = await handIn(engine, stageOf(engine, simulations), 'Student', false);

  expect(JSON.parse(file).test).toContainEqual({ id: 'failover', verdict: 'passed' });
  expect(engine.persistence.exam?.passed).toBe(true);
  expect(engine.persistence.exam?.tiles?.[0]).toMatchObject({ id: 'failover', picture: 'power', state: 'passed' });

  // An earlier release stored no tiles.
  engine.persistence.setExam(migrateTest({ passed: true, faults: engine.persistence.exam?.faults ?? [] }, []));
  expect(await authorOutage(engine, 'failover')).toBeGreaterThan(0);
});
