import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { momentOf, runOf, runSchema } from '../../../src/engine/class/run';
import { switchToCurrentBehaviour } from '../../../src/engine/earlier/request';
import type { Engine } from '../../../src/engine/engine';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { importWorld } from '../../../src/engine/persistence/import-world';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { openRun, shareRun } from '../../../src/engine/replay/shared-run';
import { asReleaseBegan } from '../../../src/engine/revisions/legacy';
import { open } from './learner';

const PLUGS_OFF = 'fence_apc_snmp --ip 10.99.0.21 --community rack --plug 1,3 --action off';

async function opened(options: Parameters<typeof open>[1] = {}) {
  const learner = await open('pair', options);
  onTestFinished(() => learner.engine.close());
  await learner.engine.labLoaded();
  return learner;
}

async function withOldFile(store = memoryStore()) {
  const learner = await opened({ store });
  const { engine } = learner;
  const bytes = new Uint8Array(readFileSync('test/released/1.2.0/library.json.gz'));

  expect(await importWorld(bytes, engine.options.factory, new ImportedLabs(engine, store))).toEqual({ error: null });
  return learner;
}

/** Continues work that 1.2.0 began in the same start. */
async function continueOldRun(engine: Engine, lab: string | null) {
  const { world, start } = await engine.startWorlds.of(lab, 'after-practice-pair');
  const from = { branch: { origin: { start }, entries: [], release: '1.2.0' }, entries: 0, time: world.now };
  await engine.replace(await asReleaseBegan(world, '1.2.0', engine.options.factory), 'reset', { from });
}

const noticeOf = (engine: Engine) => publicViewOf(engine).earlier;
const outletsOf = ({ world }: Engine) => world.rack?.pdus[0]?.outlets.map(({ on }) => on);

test.each([null, 'first-cluster'])('new work has no notice: %s', async (lab) => {
  expect(noticeOf((await opened({ lab })).engine)).toBeNull();
});

test('a cluster of 1.2.0 has its notice until the switch, and again after undo and a reload', async () => {
  const store = memoryStore();
  const { engine } = await withOldFile(store);
  const notice = noticeOf(engine);
  expect(notice?.behaviours.map(({ en }) => en)).toEqual([
    expect.stringContaining('every plug'),
    expect.stringContaining('Resource agents'),
  ]);

  await switchToCurrentBehaviour(engine);
  expect(noticeOf(engine)).toBeNull();

  expect(await engine.undo()).toBe('current behaviour');
  expect(noticeOf(engine)).toEqual(notice);

  await engine.save();
  const reloaded = await opened({ store });
  expect(noticeOf(reloaded.engine)).toEqual(notice);

  await reloaded.type('deb2', PLUGS_OFF);
  expect(outletsOf(reloaded.engine)).toEqual([false, true, false]);
});

test('the switch holds after a reload and in a link', async () => {
  const store = memoryStore();
  const { engine } = await withOldFile(store);
  await switchToCurrentBehaviour(engine);
  await engine.save();

  const reloaded = await opened({ store });
  await reloaded.type('deb2', PLUGS_OFF);
  expect(outletsOf(reloaded.engine)).toEqual([false, true, true]);

  const { run, print } = await shareRun(reloaded.engine);
  expect(await openRun(engine, run, engine.options.factory)).toEqual({ error: null, print });
  expect(outletsOf(engine)).toEqual([false, true, true]);
  expect(noticeOf(engine)).toBeNull();
});

test('a lecture can hold the switch', async () => {
  const { engine } = await opened();
  await continueOldRun(engine, null);
  await switchToCurrentBehaviour(engine);

  const lecture = momentOf(runSchema.parse(runOf(engine.timeline.log.moment)));
  expect(lecture.branch.entries.at(-1)?.deed).toEqual({ kind: 'current-behaviour' });
});

test('a lab tells what it keeps, and neither the page nor an edited log can switch it', async () => {
  const { engine } = await opened({ lab: 'first-cluster' });
  await continueOldRun(engine, 'first-cluster');

  await switchToCurrentBehaviour(engine);
  expect(noticeOf(engine)?.behaviours).toHaveLength(5);

  await engine.act(() => engine.timeline.log.write({ kind: 'current-behaviour' }));
  const { run } = await shareRun(engine);
  expect(await openRun(engine, run, engine.options.factory)).toMatchObject({ error: 'a lab keeps its behaviour' });
});
