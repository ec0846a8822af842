import { afterEach, expect, test } from 'vitest';
import { readLab } from '../../lab/format/read-lab';
import { prove } from '../../lab/prover/prover';
import { readFileIfThere } from '../../machine/files';
import { checkResult } from '../class/check';
import { readAs } from '../class/code';
import { handIn } from '../class/hand-in';
import { resultSchema } from '../class/result';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { labCatalogue } from './catalogue';

const RENAME = 'hostnamectl set-hostname web1';
/** Breaks the guard for two seconds, in the middle of one command. */
const LAPSE = 'sleep 5; date -u +%T > /root/when; rm -f /root/keep; sleep 2; echo x > /root/keep; sleep 5';

const files = {
  'lab.yaml': `id: keep
format: 5
title: Keep
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
unaided: true
goals:
  - {id: name, text: Name, checks: [{holds: "machines.node1.hostname == 'web1'", otherwise: Not yet.}]}
  - {id: keep, guard: true, text: Keep, checks: [{always: "file('node1', '/root/keep') != ''", otherwise: It was gone.}]}
exam:
  - id: remove
    title: Remove
    weight: 1
    do: [{run: {machine: node1, command: rm /root/keep}}]
    expect: [{within: 1, text: Gone, holds: "file('node1', '/root/keep') == ''"}]
`,
  'en.md': '# Keep',
  'before.sh': 'node1# echo x > /root/keep\n',
  'solution.sh': `node1# ${RENAME}; rm /root/keep; echo x > /root/keep\n`,
  'wrong/lapse.sh': `node1# ${RENAME}; ${LAPSE}\n`,
};

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function start(store = memoryStore()) {
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  engines.push(engine);
  await engine.start(null, false);
  await new ImportedLabs(engine, store).add({ files });
  return engine;
}

async function type(engine: Engine, line: string, done: string): Promise<void> {
  engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}; echo > ${done}\r` });
  await expect.poll(() => readFileIfThere(engine.world.machines.node1!, done), { timeout: 60_000 }).toBeDefined();
}

const guardOf = async ({ labSession, world }: Engine) => (await labSession.lab?.grade(world))?.[1];

test('a lapse inside a command breaks the guard, in the page, after a reload and in the result, until it is undone', async () => {
  const store = memoryStore();
  const engine = await start(store);
  await engine.openTerminal(1, 'node1', 80, 24);
  await type(engine, RENAME, '/root/first');
  expect((await guardOf(engine))?.verdict).toBe('met');
  await type(engine, LAPSE, '/root/second');
  const when = readFileIfThere(engine.world.machines.node1!, '/root/when')?.trim();
  const broken = await guardOf(engine);
  expect(broken?.reason.en).toBe(`It was gone. This happened at ${when}. Undo to before that, or start over.`);

  const stage = stageOf(engine, simulations);
  const { file } = await handIn(engine, stage, 'A', true);
  expect((await checkResult(readAs(resultSchema, file), files, stage)).verdicts[1]).toEqual(broken);

  await engine.save();
  await engine.undo();
  expect((await guardOf(engine))?.verdict).toBe('met');
  await engine.openTerminal(1, 'node1', 80, 24);
  await type(engine, LAPSE, '/root/third');
  const again = await guardOf(engine);
  expect(again?.verdict).toBe('unmet');
  await engine.save();
  await engines.pop()?.close();
  expect(await guardOf(await start(store))).toEqual(again);
}, 120_000);

test('the prover sees the lapse, but not one that takes no time, or what the exam does', async () => {
  const lab = readLab('keep', files);
  const { holds, findings } = await prove(lab, { find: async () => lab, only: ['solution', 'near-miss', 'exam'] });
  expect(findings.find(({ kind }) => kind === 'near-miss')?.goals).toEqual(['keep']);
  expect(holds).toBe(true);
}, 120_000);
