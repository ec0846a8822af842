import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { checkResult } from '../../src/engine/class/check';
import { codesIn } from '../../src/engine/class/code-text';
import { handIn } from '../../src/engine/class/hand-in';
import { readLecture } from '../../src/engine/class/lecture';
import { resultsOf } from '../../src/engine/class/work-results';
import type { Engine } from '../../src/engine/engine';
import { memoryStore } from '../../src/engine/persistence/stores';
import { openRun, shareRun } from '../../src/engine/replay/shared-run';
import { stageOf } from '../../src/engine/replay/stage-of';
import { RELEASE } from '../../src/kernel/release';
import { releasedRevisions } from '../../src/lab/format/released-revisions';
import { labRevision } from '../../src/lab/format/revision';
import type { LabFile } from '../../src/lab/format/schema';
import { changedSimulator } from './changed-simulator';
import { engineWith, FIRST_CLUSTER, pathOf, resultOf, reworded, textOf } from './specimens';

const factory = changedSimulator(2.5);
const course = reworded(FIRST_CLUSTER);
const engines: Engine[] = [];

async function started(files = course, store = memoryStore()): Promise<Engine> {
  const engine = engineWith(factory, files, store);
  engines.push(engine);
  await engine.start('first-cluster', false);
  await engine.openLab('first-cluster');
  return engine;
}

const verdictsOf = async ({ labSession, world }: Engine) =>
  (await labSession.lab?.grade(world))?.map(({ verdict }) => verdict);

afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

test('a run link of 0.1.0 opens in a changed simulator, with a notice, and can be shared again exactly', async () => {
  const engine = await started();
  const opened = await openRun(engine, textOf('first-full.run.txt').replace('#run=', ''), factory);
  expect(opened).toMatchObject({ error: null, difference: { release: '0.1.0' } });
  expect(await verdictsOf(engine)).toEqual(['met', 'met', 'met', 'met']);
  const { run, print } = await shareRun(engine);
  expect(await openRun(await started(), run, factory)).toEqual({ error: null, print });
});

test('a lecture of 0.1.0 opens in a changed simulator, with a notice', async () => {
  const [code = ''] = codesIn(textOf('first.follow.txt'));
  const { scenes, difference } = await readLecture(code, stageOf(engineWith(factory, course), factory), async () => {});
  expect(scenes).toHaveLength(3);
  expect(scenes[0]?.output).toContain('Cluster has been successfully set up');
  expect(difference).toMatchObject({ release: '0.1.0' });
});

const STRICTER = { ...course, 'lab.yaml': course['lab.yaml']!.replace("name.startsWith('$node')", "name == 'other'") };

test.each([
  ['current goals that it meets', course, 6, undefined],
  ['goals that were rewritten meanwhile', STRICTER, 6, { kind: 'released', release: '1.1.0' }],
])('work begun in 0.1.0 is finished in a changed simulator and counts, with %s', async (_, files, points, gradedBy) => {
  const store = memoryStore();
  const { idb } = JSON.parse(brotliDecompressSync(readFileSync(pathOf('first-half.storage.json.br'))).toString());
  await store.write(idb.stores.worlds);
  const engine = await started(files, store);
  await engine.openTerminal(1, 'host', 80, 24);
  engine.notice({ kind: 'terminal.input', terminal: 1, data: 'virsh destroy node1; sleep 30\r' });
  await expect.poll(() => engine.world.lab?.reached.survived, { timeout: 120_000 }).toBeDefined();
  engine.notice({ kind: 'terminal.input', terminal: 1, data: 'virsh start node1; sleep 120\r' });
  await expect.poll(() => engine.world.machines.node1?.power, { timeout: 120_000 }).toBe('running');
  await expect.poll(() => engine.terminals.states, { timeout: 120_000 }).toEqual(['prompt']);

  const stage = stageOf(engine, factory);
  const { file, refused } = await handIn(engine, stage, 'Student', true);
  expect(refused).toBeNull();
  expect(JSON.parse(file)).toMatchObject({ release: RELEASE });
  expect(await checkResult(JSON.parse(file), files, stage)).toMatchObject({ score: { points, of: points }, gradedBy });
});

test.each([
  ['asks the same', 'current', (goal: object) => goal],
  [
    'has changed',
    'original',
    (goal: object) => ({ ...goal, checks: [{ holds: 'false', otherwise: { ko: '아직입니다.', en: 'Not yet.' } }] }),
  ],
])('if a goal that was latched before an update %s, the %s revision is preferred', async (_, which, change) => {
  const { files: original } = releasedRevisions('first-cluster').findLast(({ releases }) =>
    releases.includes('0.1.0'),
  )!;
  const file: LabFile = parse(original['lab.yaml']!);
  const goals = file.goals.map((goal) => (goal.id === 'survived' ? change(goal) : goal));
  const current = { ...original, 'lab.yaml': stringify({ ...file, goals, passMark: 50 }) };
  const engine = await started(current);
  const work = { world: engine.world, closed: engine.world, run: resultOf('first-full').run, mode: 'guided' } as const;

  const [first] = await resultsOf(work, stageOf(engine, factory), { name: 'Student' });
  expect(first?.result.revision).toBe(labRevision(which === 'current' ? current : original));
});
