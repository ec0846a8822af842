import { expect, onTestFinished, test } from 'vitest';
import { grade } from '../../lab/grading/goals';
import { restarted } from '../../lab/grading/restart';
import { condition, tinyLab } from '../../lab/grading/testing';
import { labWorld } from '../../lab/worlds/lab-world';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { checkResult } from './check';
import { readAs } from './code';
import { handIn } from './hand-in';
import { resultSchema } from './result';

test('only the goals that fail beside damage which can’t be undone are in doubt', async () => {
  const goals = [
    { checks: [condition(false)], guard: true, repair: 'undo' },
    { checks: [condition(false)] },
    { checks: [condition(true)] },
  ];
  const lab = tinyLab(goals, { gradeAfterRestart: true, world: 'bare' });
  const verdicts = await grade(lab, await restarted(await labWorld(lab, 1, async () => lab)));

  expect(verdicts.map(({ isInDoubt }) => isInDoubt)).toEqual([undefined, true, undefined]);
});

const labCutting = (machine: string) => ({
  'lab.yaml': `id: cut
title: Cut
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
goals: [{id: up, text: Up, checks: [{holds: machines.node1.running, otherwise: Down.}]}]
exam:
  - id: cut
    title: Cut
    weight: 1
    do: [{fault: {kind: power, machine: "${machine}", action: "off"}}]
    expect: [{within: 1, text: Up, holds: machines.node1.running}]
`,
  'en.md': '# Cut',
  'solution.sh': 'node1# true\n',
});

test.each([
  ['that has failed', 'node1', undefined],
  ['that had nothing to strike', 'runs(web)', true],
])('a result is in doubt only if its trial is unjudged: one %s', { timeout: 120_000 }, async (_, machine, expected) => {
  const [files, store] = [labCutting(machine), memoryStore()];
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  await new ImportedLabs(engine, store).add({ files });

  const stage = stageOf(engine, simulations);
  const { file } = await handIn(engine, stage, 'A', true);
  const { score, isInDoubt } = await checkResult(readAs(resultSchema, file), files, stage);

  expect([score.passed, isInDoubt]).toEqual([false, expected]);
});
