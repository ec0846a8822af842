// Before 2.0.0, a browser had one sandbox. It becomes a named cluster, and so does each one that it had replaced.
import { expect, test } from 'vitest';
import { EARLIER_SANDBOX } from '../../src/engine/clusters/cluster';
import { openStage } from '../../src/engine/clusters/requests';
import { switchCluster } from '../../src/engine/clusters/switching';
import type { Engine } from '../../src/engine/engine';
import type { StoredData } from '../../src/engine/persistence/world-store';
import { readFileIfThere } from '../../src/machine/files';
import { engineStorageOf } from './stored';
import { Visit } from './visit';

const namesIn = ({ persistence }: Engine) => persistence.clusters.own.map(({ name }) => name.en);
const stepsIn = ({ persistence }: Engine) => persistence.checkpoints.all.map(({ label }) => label);
const has = ({ world }: Engine, name: string) => readFileIfThere(world.machines.node1!, `/root/${name}`) === '';

/** Saves the work, and opens what was stored in a new page. */
async function nextVisit({ engine }: Visit, first: Partial<StoredData>): Promise<Visit> {
  await engine.save();
  const clusters = engine.persistence.clusters.all.map(({ id }) => `lab/${id}`);
  const keys = [...Object.keys(first), 'clusters', ...clusters] as (keyof StoredData)[];
  const values = await Promise.all(keys.map(async (key) => [key, await engine.options.store.read(key)]));

  return Visit.open(Object.fromEntries(values));
}

test.each([
  ['1.2.0', 'editors.storage.json.br', 'ready'],
  ['1.3.0', 'sitting.storage.json.br', 'bare'],
  ['1.4.0', 'learner.storage.json.br', 'ready'],
])(
  'the sandbox of %s %s becomes one cluster',
  async (release, file, world) => {
    const stored = engineStorageOf(release, file);
    const { engine, failures } = await nextVisit(await Visit.open(stored), stored);
    await switchCluster(engine, EARLIER_SANDBOX);

    expect([namesIn(engine), engine.lab, engine.world.name, failures]).toEqual([['My cluster'], null, world, []]);
    expect(await engine.options.store.read('lab/')).toBeNull();
  },
  60_000,
);

/** The same work, as it was stored while the sandbox was open, beside an outdated copy from before a lab. */
function withOpenSandbox(stored: Partial<StoredData>): Partial<StoredData> {
  const { world, moment, undo } = stored['lab/']!;
  const current = JSON.stringify({ ...world, release: '1.3.0' });
  return {
    ...stored,
    current,
    way: { moment: moment!, length: current.length },
    beside: { lab: null, undo, exam: null },
  };
}

test.each([
  ['behind a lab', (stored: Partial<StoredData>) => stored],
  ['that was open', withOpenSandbox],
])(
  'a sandbox of 1.3.0 %s gives back what a chapter and a figure had replaced',
  async (_, prepare) => {
    const stored = prepare(engineStorageOf('1.3.0', 'learner.storage.json.br'));
    const visit = await nextVisit(await Visit.open(stored), stored);
    const { engine } = visit;
    expect(namesIn(engine)).toEqual(['My cluster', 'A fence device', 'Three nodes with fencing']);

    await switchCluster(engine, engine.persistence.clusters.own[2]!.id);
    expect(stepsIn(engine)).toEqual(['node1# touch my-own']);
    expect(await visit.type('node1', 'ls my-*')).toBe('my-own');

    const order = { source: 'chapter/lvm/', name: { en: 'LVM', ko: 'LVM' }, resumes: true };
    await openStage(engine, { ...order, chapter: 'fencing', earlierWorld: 'after-fencing' });
    expect([namesIn(engine), has(engine, 'my-volume')]).toEqual([
      ['LVM', 'Three nodes with fencing', 'My cluster'],
      true,
    ]);
    await engine.undo();
    expect([has(engine, 'my-volume'), stepsIn(engine), visit.failures]).toEqual([false, [], []]);
  },
  120_000,
);
