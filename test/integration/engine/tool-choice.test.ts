import { afterAll, describe, expect, test, vi } from 'vitest';
import { csvOf } from '../../../src/classroom/roster/csv';
import { rosterOf } from '../../../src/classroom/roster/roster';
import { checkResult } from '../../../src/engine/class/check';
import { labelOf } from '../../../src/engine/class/check-text';
import { readAs } from '../../../src/engine/class/code';
import { handIn } from '../../../src/engine/class/hand-in';
import { orRefused } from '../../../src/engine/class/refusal';
import { type Result, resultSchema, sealed } from '../../../src/engine/class/result';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { openRun, shareRun } from '../../../src/engine/replay/shared-run';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { applyToolSet } from '../../../src/engine/worlds/tool-choice';
import type { LabFiles } from '../../../src/lab/format/files';
import type { ToolSetName } from '../../../src/world/tool-set';

/** Its goal is met only with the current tools. */
const labWith = (field = ''): LabFiles => ({
  'lab.yaml': `id: version\ntitle: T\nworld: ready\nmachines: [node1]\n${field}
goals: [{id: g, text: G, checks: [{probe: {machine: node1, run: grep pcs-0.12 /root/version}, otherwise: O}]}]`,
  'en.md': 'T',
  'solution.sh': 'node1# rpm -q pcs > version\n',
});

const PATIENT = { timeout: 60_000 };
const engines: Engine[] = [];
afterAll(() => Promise.all(engines.map((engine) => engine.close())));

async function open(tools: ToolSetName, files = labWith()): Promise<Engine> {
  const store = memoryStore();
  const labs = labCatalogue([], async () => ({}));
  const options = { factory: simulations, labs, store, world: 'bare', seed: () => 1, emit: () => {} };
  const engine = new Engine({ ...options, wallClock: realWallClock() });
  engines.push(engine);
  await engine.start(null, false);
  engine.startWorlds.tools = tools;
  expect((await new ImportedLabs(engine, store).add({ files })).problems).toEqual([]);
  return engine;
}

async function work(engine: Engine): Promise<Engine> {
  await engine.openTerminal(1, 'node1', 80, 24);
  await vi.waitFor(() => expect(engine.terminals.states[0]).toBe('prompt'), PATIENT);
  engine.notice({ kind: 'terminal.input', terminal: 1, data: 'rpm -q pcs > version\r' });
  await vi.waitFor(() => expect(JSON.stringify(engine.world.machines.node1?.root)).toContain('"pcs-0.1'), PATIENT);
  await vi.waitFor(() => expect(engine.terminals.states[0]).toBe('prompt'), PATIENT);
  return engine;
}

const resultOf = async (engine: Engine) => (await handIn(engine, stageOf(engine, simulations), 'A', true)).file;

describe('the chosen tool set', PATIENT, () => {
  test('replaces that of an untouched lab, and stays after a reset', async () => {
    const engine = await open('course');
    expect(await applyToolSet(engine, 'current')).toBeNull();
    await engine.reset();
    expect(engine.world.tools).toBe('current');
  });

  test('leaves work alone, and starting over with it can be undone', async () => {
    const engine = await work(await open('course'));
    expect(await applyToolSet(engine, 'current')).toEqual({ tools: 'course', because: 'work' });
    await engine.reset('current');
    expect(engine.world.tools).toBe('current');
    await engine.undo();
    expect(engine.world.tools).toBeUndefined();
    expect(JSON.stringify(engine.world.machines.node1?.root)).toContain('"pcs-0.11.5');
  });

  test.each<[ToolSetName, ToolSetName]>([
    ['course', 'current'],
    ['current', 'course'],
  ])('gives way to a lab that prescribes %s', async (own, chosen) => {
    const engine = await open(chosen, labWith(`tools: ${own}`));
    expect(await applyToolSet(engine, chosen)).toEqual({ tools: own, because: 'lab' });
  });
});

describe('work with the current tools', PATIENT, () => {
  let done: Promise<{ student: Engine; instructor: Engine; file: string }> | undefined;
  const handedIn = () =>
    (done ??= (async () => {
      const student = await work(await open('current'));
      return { student, instructor: await open('course'), file: await resultOf(student) };
    })());
  const check = async (text: string, files = labWith()) => {
    const stage = stageOf((await handedIn()).instructor, simulations);
    return orRefused(async () => checkResult(readAs(resultSchema, text), files, stage));
  };

  test('is graded with them, in a format that earlier releases refuse', async () => {
    const { file, student } = await handedIn();
    expect(JSON.parse(file)).toMatchObject({ format: 2, run: { start: { tools: 'current' } } });
    expect(await check(file)).toMatchObject({ score: { passed: true } });
    const mark = () => student.persistence.progress.marks[student.lab ?? ''];
    await vi.waitFor(() => expect(mark()).toMatchObject({ done: true, tools: 'current' }), PATIENT);
  });

  test("is replayed with the course's tools if it claims those", async () => {
    const result: Result = { ...JSON.parse((await handedIn()).file), format: 1 };
    delete result.run?.start.tools;
    expect(await check(JSON.stringify(sealed(result)))).toMatchObject({ refused: { reason: 'verdicts' } });
  });

  test('is refused by a lab that prescribes the others', async () => {
    expect(await check((await handedIn()).file, labWith('tools: course'))).toMatchObject({
      refused: { reason: 'tools', about: 'pcs 0.12 · Pacemaker 3.0' },
    });
  });

  test('is shared with them, whatever the reader has chosen', async () => {
    const { run, print } = await shareRun((await handedIn()).student);
    const reader = await open('course');
    expect(await openRun(reader, run, simulations)).toEqual({ error: null, print });
    expect(reader.world.tools).toBe('current');
  });

  test("gets a column in the class's table, which results of the course's tools alone don't have", async () => {
    const course = await resultOf(await work(await open('course')));
    expect(JSON.parse(course).format).toBe(1);
    expect(course).not.toContain('tools');
    const submission = async (text: string) => ({ source: '', text, ...(await labelOf(text)) });
    const [old, recent] = [await submission(course), await submission((await handedIn()).file)];
    expect(csvOf([], rosterOf([old]), 'en')).not.toContain('Versions');
    expect(
      csvOf([], rosterOf([old, recent]), 'en')
        .match(/pcs [\d.]+/g)
        ?.sort(),
    ).toEqual(['pcs 0.11.5', 'pcs 0.12']);
  });
});
