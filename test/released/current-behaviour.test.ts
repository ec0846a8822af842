import { expect, test } from 'vitest';
import { switchLab } from '../../src/engine/labs/lab-switching';
import { openRun, shareRun } from '../../src/engine/replay/shared-run';
import { keptBehaviours } from '../../src/simulation/migration/kept-behaviours';
import { savedMoment } from './moments';
import { textOf } from './stored';
import { Visit } from './visit';

// A world of 1.4.0 gets neither waiver when it is opened, so one whose text was reworded would be lost without a sign.
test('a cluster of 1.3.0 that 1.4.0 exported again keeps its earlier behaviour', () => {
  const kept = keptBehaviours(savedMoment('waivers')).map(({ name }) => name);

  expect(kept).toEqual(expect.arrayContaining(['loose-drbd-files', 'lenient-addresses']));
});

test('a sandbox that was switched to the behaviour of 1.4.0 stays so, also when it is replayed', async () => {
  const { databases } = JSON.parse(textOf('test/released/1.4.0', 'learner.storage.json.br'));
  const { engine } = await Visit.open(databases[0].stores.worlds);
  const expectSwitched = () => {
    expect(engine.world.migration?.droppedIn).toBe('1.4.0');
    expect(keptBehaviours(engine.world).map(({ name }) => name)).not.toContain('every-plug');
  };

  await switchLab(engine, null);
  expectSwitched();

  const { run } = await shareRun(engine);
  expect(await openRun(engine, run, engine.options.factory)).toMatchObject({ error: null });
  expectSwitched();
}, 60_000);
