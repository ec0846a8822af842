import { expect, onTestFinished, test, vi } from 'vitest';
import { readFileIfThere } from '../../machine/files';
import { handIn } from '../class/hand-in';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { labCatalogue } from './catalogue';

const files = {
  'lab.yaml': `id: brief
title: Brief
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
goals:
  - {id: named, text: Named, latched: true, checks: [{holds: "machines.node1.hostname == 'web1'", otherwise: other}]}
  - id: probed
    text: Probed
    latched: true
    checks:
      - {holds: "reached('named')", otherwise: early}
      - {probe: {machine: node1, run: test -f /root/brief}, otherwise: missing}
exam: [{id: up, title: Up, weight: 1, expect: [{text: Up, within: 5, holds: machines.node1.running}]}]
`,
  'en.md': '# Brief',
  'solution.sh': 'node1# true\n',
};

const PATIENT = { timeout: 60_000 };
const SOLUTION = 'sleep 5; hostname web1; sleep 1; hostname node1; touch brief; sleep 1; rm -f brief';

/** The wall clock stands still until `tick`, as on an infinitely fast computer. */
async function openLab() {
  let now = 1;
  const wallClock = { ...realWallClock(), now: () => now };
  const store = memoryStore();
  const labs = labCatalogue([], async () => ({}));
  const engine = new Engine({ factory: simulations, labs, store, world: 'bare', wallClock, seed: () => 1, emit() {} });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  await new ImportedLabs(engine, store).add({ files });
  return {
    engine,
    labs,
    tick: () => {
      now += 500;
    },
  };
}

async function run(engine: Engine, line: string): Promise<void> {
  await engine.openTerminal(1, 'node1', 80, 24);
  engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}; sleep 5; touch /root/done\r` });
  await expect.poll(() => readFileIfThere(engine.world.machines.node1!, '/root/done'), PATIENT).toBe('');
}

test('goals that hold for a second count, in the replay and in the course, however fast the computer is', async () => {
  const { engine, tick } = await openLab();
  await run(engine, `${SOLUTION}; for n in {1..400}; do sleep 1; done`);
  const handed = await handIn(engine, stageOf(engine, simulations), 'Ann', true);
  expect(handed).toMatchObject({ refused: null, score: { points: 3, passed: true } });

  // Nobody has pressed "Test my cluster".
  const marks = () => {
    tick();
    return Object.values(engine.persistence.progress.marks);
  };
  await expect.poll(marks, PATIENT).toMatchObject([{ done: true }]);
});

test('goals that pass before the lab has loaded count', async () => {
  const { engine, labs } = await openLab();
  const lab = await labs.load(engine.lab!);
  let arrive = () => {};
  vi.spyOn(labs, 'load').mockReturnValue(
    new Promise((resolve) => {
      arrive = () => resolve(lab);
    }),
  );
  await engine.act(() => {
    engine.labSession.close();
    engine.install(engine.world, { world: engine.world });
  });

  await run(engine, SOLUTION);
  expect(engine.world.lab?.reached).toEqual({});
  arrive();
  await expect.poll(() => Object.keys(engine.world.lab?.reached ?? {}), PATIENT).toEqual(['named', 'probed']);
});
