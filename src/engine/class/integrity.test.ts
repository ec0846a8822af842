import { afterAll, describe, expect, test, vi } from 'vitest';
import { diagnose } from '../../analysis/diagnosis/index';
import { LOCKS } from '../../kernel/locks';
import type { LabFiles } from '../../lab/format/files';
import { packLink, unpackLink } from '../../lab/format/pack';
import { problemsOf } from '../../lab/format/read-lab';
import { labRevision } from '../../lab/format/revision';
import { studentEdition } from '../../lab/format/student-edition';
import { checkLab, reviewLab } from '../../lab/prover/check';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { publicViewOf } from '../feeds/public-view';
import { EngineHost } from '../host';
import { answer } from '../labs/answer';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import type { FromEngine, ToEngine } from '../protocol';
import { openRun, shareRun } from '../replay/shared-run';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { checkResult } from './check';
import { handIn } from './hand-in';
import { orRefused } from './refusal';
import { type Result, sealed } from './result';

const both = (text: string) => ({ ko: text, en: text });
const LAB = {
  id: 'cable',
  title: both('Cable'),
  world: 'bare',
  machines: ['node1'],
  faults: [{ unplug: 'node2 eth1' }],
  goals: [
    {
      id: 'note',
      text: both('Note'),
      checks: [{ holds: "file('node1', '/root/note') != ''", otherwise: both('none') }],
    },
    { id: 'votes', text: both('Votes?'), tries: 2, checks: [{ answer: '4', otherwise: both('no') }] },
    { id: 'nodes', text: both('Nodes?'), checks: [{ answer: '3', otherwise: both('no') }] },
  ],
  hints: [
    { goal: 'note', nudge: both('a'), diagnosis: both('b'), command: { machine: 'node1', type: 'echo secret > note' } },
  ],
};
const filesWith = (fields: object = {}): LabFiles => ({
  'lab.yaml': `# The secret is a note.\n${JSON.stringify({ ...LAB, ...fields })}`,
  'ko.md': '케이블',
  'en.md': 'Cable',
  'before.sh': '# A secret remark.\nnode1# cat > motd <<EOF\n# Welcome\nEOF\n',
  'solution.sh': 'node1# echo secret > note\n',
  'wrong/empty.sh': 'node1# touch note # secret\n',
});
const [OPEN, LOCKED] = [filesWith(), filesWith({ locked: LOCKS })];
const PATIENT = { timeout: 60_000, interval: 10 };
const find = () => Promise.reject(new Error('no other labs'));

const engines: Engine[] = [];
afterAll(() => Promise.all(engines.map((engine) => engine.close())));

async function visit(files: LabFiles, student?: string, store = memoryStore()) {
  let screen = '';
  const engine = new Engine({
    factory: simulations,
    labs: labCatalogue([], async () => ({})),
    store,
    wallClock: realWallClock(),
    world: 'bare',
    seed: () => 1,
    emit: (notice) => {
      if (notice.kind === 'terminal.output') screen += notice.data;
    },
  });
  engines.push(engine);
  await engine.start(null, false);
  const stage = stageOf(engine, simulations);
  const launch = async (name?: string) =>
    expect((await new ImportedLabs(engine, store).add({ files, student: name })).problems).toEqual([]);
  await launch(student);
  const result = async () => JSON.parse((await handIn(engine, stage, 'x', false)).file) as Result;
  return {
    engine,
    launch,
    result,
    handIn: () => handIn(engine, stage, 'x', true),
    check: (given: Result, by = files) => orRefused(() => checkResult(given, by, stage)),
    points: async () => (await handIn(engine, stage, 'x', false)).score.points,
    async type(line: string, machine = 'node1') {
      await engine.openTerminal(1, machine, 200, 24);
      await vi.waitFor(() => expect(engine.terminals.states).toEqual(['prompt']), PATIENT);
      screen = '';
      engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}; echo end$((1+1))\r` });
      await vi.waitFor(() => expect(screen).toContain('end2'), PATIENT);
      return screen;
    },
    async ask(request: string, params: unknown = null) {
      let reply: FromEngine | undefined;
      const host = new EngineHost(engine, { factory: simulations, store }, (message) => {
        reply = message;
      });
      await host.receive({ id: 1, request, params } as ToEngine);
      return reply;
    },
  };
}

describe('at a shared computer', () => {
  test('Undo never reaches the other learner’s work, which comes back with their name', async () => {
    const store = memoryStore();
    const first = await visit(OPEN, 'A', store);
    await first.type('echo x > note');
    await first.engine.save();
    await first.engine.close();
    const { engine, launch, points, handIn } = await visit(OPEN, 'B', store);
    await engine.undo();
    expect([await points(), engine.persistence.checkpoints.count]).toEqual([0, 0]);
    await launch('A');
    expect(await handIn()).toMatchObject({ refused: null, score: { points: 1 } });
  });

  test('what a learner has undone can be redone by them, and not by the next', async () => {
    const { engine, launch, points, type } = await visit(OPEN, 'A');
    await type('echo x > note');
    await engine.undo();
    await launch('B');
    expect(await engine.redo()).toBeNull();
    await launch('A');
    await engine.redo();
    expect(await points()).toBe(1);
  });
});

test('a run from a link can’t be handed in, nor a fork of it, but one’s own work before it can', async () => {
  const [neighbour, student] = [await visit(OPEN), await visit(OPEN)];
  await neighbour.type('echo x > note; sleep 5');
  await student.type('lab answer nodes 3');
  await openRun(student.engine, (await shareRun(neighbour.engine)).run, simulations);
  const refused = { refused: { reason: 'shared' } };
  expect(await student.handIn()).toMatchObject(refused);
  await student.engine.look('present', student.engine.world.now - 2_000);
  await student.engine.fork();
  expect(await student.check(await student.result())).toMatchObject(refused);
  await student.engine.undo();
  await student.engine.undo();
  expect(await student.handIn()).toMatchObject({ refused: null, score: { points: 1 } });
});

describe('locks', () => {
  test('the engine refuses every locked aid, and offers each in the same lab without locks', async () => {
    const aidsOf = async (files: LabFiles) => {
      const { engine, ask, type } = await visit(files);
      const isAnswered = async (request: string, params?: unknown) => 'answer' in ((await ask(request, params)) ?? {});
      const branches = (await ask('branches')) as { answer: ReturnType<typeof engine.timeline.histories> };
      return {
        repairs: publicViewOf(engine).repairs.length > 0,
        diagnosis: (await diagnose(engine.world, { kind: 'connection', from: 'node1', host: 'nowhere' })).length > 0,
        hint: (await engine.labSession.hint(engine.world, 'note', 2)) !== null,
        command: (await type('lab hint note')).includes('secret'),
        causes: branches.answer.present.history.some(({ cause }) => cause !== null),
        why: await isAnswered('explain', { resource: 'ip' }),
        quorum: await isAnswered('quorum', { options: {} }),
        stress: await isAnswered('stress.world'),
        host: await isAnswered('terminal.open', { terminal: 2, machine: 'host', columns: 80, rows: 24 }),
        faults: (await engine.fault({ kind: 'heal' })) === null,
      };
    };
    expect(Object.entries(await aidsOf(OPEN)).filter(([, works]) => !works)).toEqual([]);
    expect(Object.entries(await aidsOf(LOCKED)).filter(([, works]) => works)).toEqual([]);
  });

  test.each(['faults', 'host'])(
    'a result from a copy without locks is refused, also disguised, if it used %s',
    async (lock) => {
      const { engine, type, result, check } = await visit(OPEN);
      await (lock === 'faults' ? engine.fault({ kind: 'heal' }) : type('true', 'host'));
      const made = await result();
      expect(await check(made, LOCKED)).toEqual({ refused: { reason: 'locked', about: LOCKS.join(', ') } });
      const disguised = sealed({ ...made, locked: [...LOCKS], revision: labRevision(LOCKED) });
      expect(await check(disguised, LOCKED)).toEqual({ refused: { reason: 'locked', about: lock } });
    },
  );

  test('a result is refused if a watcher goes on in the locked terminal', async () => {
    const { engine, type, result, check } = await visit(LOCKED);
    const watcher = [{ argv: ['virsh', 'list'], env: {}, cwd: '/root' }];
    const events = { output: () => {}, offer: () => {} };
    await engine.act(() => engine.timeline.log.openTerminal('host', 80, 24, events, { cwd: '/root', watcher }));
    await type('true');

    expect(await check(await result())).toEqual({ refused: { reason: 'locked', about: 'host' } });
  });

  test('a solution can’t use the locked terminal', async () => {
    const problems = await reviewLab({ ...LOCKED, 'solution.sh': 'host# virsh list\n' }, { find });
    expect(problems.map(({ file, message }) => `${file}: ${message.en}`)).toEqual([
      "solution.sh: students can't type on host, whose terminal is locked",
    ]);
  });
});

test('the student edition gives nothing away, and the full lab grades its results', async () => {
  const edition = unpackLink(packLink(studentEdition(LOCKED)));
  expect(JSON.stringify(edition)).not.toContain('secret');
  expect([problemsOf(edition), labRevision(edition)]).toEqual([[], labRevision(LOCKED)]);
  expect(studentEdition(OPEN)['lab.yaml']).toContain('nudge');
  const { type, result, check } = await visit(edition);
  expect(await type('cat motd; echo x > note')).toContain('# Welcome');
  expect(await check(await result(), LOCKED)).toMatchObject({ score: { points: 1 }, gradedBy: undefined });
  expect((await checkLab(edition, { find })).findings).toMatchObject([{ holds: false }]);
});

describe('questions', () => {
  test('a wrong answer after the right one is not called met, and not shown as the answer', async () => {
    const { engine, type } = await visit(OPEN);
    const screen = await type('for i in 2 3 4 5; do lab answer nodes $i; done');
    expect(screen.match(/\[\w+\]|already/g)).toEqual(['[unmet]', '[met]', 'already', 'already']);
    await answer(engine, 'nodes', '6');
    expect(engine.world.lab?.answers).toEqual({ nodes: '3' });
  });

  test('tries end, and neither undo nor reset nor an edited log brings them back', async () => {
    const { engine, type, points, result, check } = await visit(OPEN);
    expect(await type('for i in 2 2 3 4 5; do lab answer votes $i; done')).toMatch(
      /left: 1.*left: 1.*left: 0.*no tries/s,
    );
    for (const goBack of [() => engine.undo(), () => engine.reset()]) {
      await goBack();
      await answer(engine, 'votes', '4');
      expect(await points()).toBe(0);
    }
    const made = await result();
    expect(made.run?.legs.at(-1)?.log.at(-1)?.[1]).toMatchObject({ kind: 'answer', text: '4' });
    expect(await check(sealed({ ...made, verdicts: { votes: 'met' } }))).toMatchObject({
      refused: { reason: 'verdicts' },
    });
  });

  test('a right answer that is undone can be given again', async () => {
    const { engine, handIn } = await visit(OPEN);
    for (const text of ['3', '4']) await answer(engine, 'votes', text);
    await vi.waitFor(() => expect(engine.world.lab?.reached.votes).toBeDefined(), PATIENT);
    await engine.reset();
    await answer(engine, 'votes', '4');
    expect(await handIn()).toMatchObject({ refused: null, score: { points: 1 } });
  });
});
