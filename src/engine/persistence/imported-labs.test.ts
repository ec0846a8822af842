import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { planRehearsal } from '../../incidents/rehearsal/plan';
import { contentOf, type LabFiles } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { TEMPLATES } from '../../lab/format/templates';
import { studentSeed } from '../../lab/format/variables';
import { scoreOf } from '../../lab/grading/score';
import { readFileIfThere } from '../../machine/files';
import { handIn } from '../class/hand-in';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { answer } from '../labs/answer';
import { labCatalogue } from '../labs/catalogue';
import { openRehearsal, rehearsalView } from '../rehearsal';
import { openRun, shareRun } from '../replay/shared-run';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { ImportedLabs } from './imported-labs';
import { memoryStore } from './stores';
import { packWorld } from './world-file';

vi.setConfig({ testTimeout: 60_000 });

const small = TEMPLATES.find(({ name }) => name === 'small')!.files('small');
const timed = TEMPLATES.find(({ name }) => name === 'test')!.files('test');
const numberOf = (student: string) => readLab(null, timed, studentSeed(student)).values.get('number');

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

/** Starts an engine that has the lab `small` built in. */
async function visit(store = memoryStore()) {
  const engine = new Engine({
    factory: simulations,
    labs: labCatalogue(
      [{ id: 'small', title: { ko: '', en: '' }, world: 'ready', prepared: false }],
      async () => small,
    ),
    store,
    wallClock: realWallClock(),
    world: 'ready',
    seed: () => 5,
    emit: () => {},
  });
  engines.push(engine);
  await engine.start(null, false);
  const importedLabs = new ImportedLabs(engine, store);
  await importedLabs.restore();
  let terminal = 0;
  /** Types a line and returns its output. */
  const type = async (line: string) => {
    const done = `/tmp/said${++terminal}`;
    await engine.openTerminal(terminal, 'node1', 80, 24);
    engine.notice({ kind: 'terminal.input', terminal, data: `{ ${line}; } &>/tmp/o; mv /tmp/o ${done}\r` });
    const output = () => readFileIfThere(engine.world.machines.node1!, done);
    await expect.poll(output, { timeout: 30_000 }).toBeDefined();
    return output();
  };
  const score = async () => scoreOf(engine.labSession.lab!.goals, await engine.labSession.lab!.grade(engine.world));
  return { engine, importedLabs, store, type, score };
}

test('a built-in lab and two imported labs of one name but different starts keep separate work across visits', async () => {
  const { engine, importedLabs, store, type } = await visit();
  await type('hostname built-in');
  const { lab: first } = await importedLabs.add({ files: small });
  await type('hostname first');
  const { lab: second } = await importedLabs.add({
    files: { ...small, 'en.md': 'Second', 'before.sh': 'node1# touch other' },
  });
  expect(await type('hostname')).toBe('node1.example.com\n');
  await vi.waitFor(async () => expect(await store.read('current')).toContain(second), 10_000);
  await engine.close();

  const next = await visit(store);
  expect(next.engine.labSession.text('en')).toBe('Second');
  expect((await next.importedLabs.add({ files: small })).lab).toBe(first);
  expect(next.engine.world.machines.node1?.hostname).toBe('first');
  await next.importedLabs.remove(first!);
  expect(next.engine.world.machines.node1?.hostname).toBe('built-in');
  expect(next.engine.labSession.catalogue.labs.map(({ id }) => id)).toEqual(['small', second]);
});

test('work survives an edit of the text or the goals, and can still be handed in', async () => {
  const { engine, importedLabs, type, score } = await visit();
  const labWith = (text: string, ...files: string[]) => {
    const goals = files.map((file) => ({
      id: `goal-${files.indexOf(file)}`,
      text: file,
      latched: true,
      checks: [{ probe: { machine: 'node1', run: `test -f /root/${file}` }, otherwise: 'missing' }],
    }));
    const lab = { id: 'notes', title: 'Notes', world: 'bare', machines: ['node1'], goals };
    return { 'lab.yaml': JSON.stringify(lab), 'en.md': text, 'solution.sh': `node1# touch ${files.join(' ')}` };
  };
  const open = async (files: LabFiles) => {
    await importedLabs.add({ files, student: 'Mina' });
    const { refused, score: handedIn } = await handIn(engine, stageOf(engine, simulations), 'Mina', true);
    expect([refused, handedIn]).toEqual([null, await score()]);
    return [await type('echo [a-c]'), handedIn.points];
  };
  await importedLabs.add({ files: labWith('First', 'a', 'b'), student: 'Mina' });
  engine.checkpoint('before');
  await type('touch a');

  expect(await open(labWith('Second', 'a', 'b'))).toEqual(['a\n', 1]);
  expect(engine.persistence.checkpoints.all.map(({ world }) => world.lab?.id)).toContain(engine.lab);
  // The first goal was latched, but now asks for something else.
  expect(await open(labWith('Second', 'c', 'b'))).toEqual(['a\n', 0]);
  await type('touch b');
  expect(await open(labWith('First', 'a', 'b'))).toEqual(['a b\n', 2]);

  await importedLabs.add({ files: labWith('Third', 'a', 'b'), student: 'Jun' });
  expect((await score()).points).toBe(0);
  expect(await open(labWith('Third', 'a', 'b'))).toEqual(['a b\n', 2]);
});

test("a lab that can't start changes nothing", async () => {
  const { engine, importedLabs, store } = await visit();
  const refusal = await importedLabs.add({ files: { ...small, 'before.sh': '\nnode1# false' } });
  expect(refusal).toMatchObject({ lab: null, problems: [{ file: 'before.sh', line: 2 }] });
  expect([engine.lab, engine.labSession.catalogue.labs.length, await store.read('shelf')]).toEqual(['small', 1, null]);
});

test("a student's values, answers and points replay elsewhere; what comes after the time limit doesn't count", async () => {
  const { engine, importedLabs, type, score } = await visit();
  await importedLabs.add({ files: timed, student: 'S 2024001' });
  const account = `op${numberOf('s2024001')}`;
  expect(await type('cat order.txt')).toContain(account);
  expect(await type(`useradd ${account}; lab answer address 10.0.0.1; lab grade`)).toMatch(
    /\[unmet\] A hidden goal\nScore: 3 \/ 10\nTime left: /,
  );
  await answer(engine, 'address', ' 192.168.90.120 ');
  const late = await type(`sleep 1200; userdel ${account}; rm -f order.txt; lab answer address x; lab grade`);
  expect(late).toMatch(/^lab: Time is up.*\[unmet\] The work order was removed.*Score: 6 \/ 10/s);
  const { run, print } = await shareRun(engine);

  const other = await visit();
  await other.importedLabs.add({ files: timed });
  expect(await openRun(other.engine, run, simulations)).toEqual({ error: null, print });
  expect(await other.score()).toEqual({ points: 6, of: 10, passed: false });
  await other.engine.reset();
  expect(await other.type('cat order.txt')).toContain(account);

  await importedLabs.add({ files: timed, student: 's2024002' });
  expect(await type('cat order.txt')).not.toContain(account);
  expect((await score()).points).toBe(0);
});

test("an exported world includes its lab, and can be another lab's start world", async () => {
  const { engine, importedLabs, type } = await visit();
  const { lab } = await importedLabs.add({ files: timed });
  await type('echo kept > note');
  const exported = await importedLabs.embedLab(engine.simulation.closed());

  const other = await visit();
  await other.engine.replace(await other.importedLabs.extractLab(exported), 'import');
  await expect.poll(() => other.engine.labSession.lab?.id).toBe(lab);
  const start = contentOf('start.json.gz', packWorld(exported));
  await other.importedLabs.add({
    files: { ...small, 'lab.yaml': small['lab.yaml']!.replace('ready', 'start.json.gz'), 'start.json.gz': start },
  });
  expect(readFileIfThere(other.engine.world.machines.node1!, '/root/note')).toBe('kept\n');
  expect(other.engine.world.lab).toEqual({ id: expect.stringMatching(/^small@/), reached: {} });
});

test("a rehearsal is reset to its recorded state, and can be a lab's start world", async () => {
  const { engine, importedLabs } = await visit();
  const cib = readFileSync('test/integration/incidents/rehearsal/shop.xml', 'utf8').replaceAll('db-a', 'node1');
  const plan = planRehearsal({ cib, time: Date.UTC(2025, 2, 1), corosyncConf: null });
  await openRehearsal(plan, (world) => engine.replace(world, 'reset'));
  const powers = () => Object.values(engine.world.machines).map(({ name, power }) => `${name} ${power}`);
  await engine.fault({ kind: 'power', machine: 'db-b', action: 'off' });
  await engine.reset();
  expect(powers()).toEqual(['host running', 'db-b running', 'node1 running']);
  await engine.undo();
  expect(powers()).toContain('db-b off');

  const yaml = small['lab.yaml']!.replace('ready', 'start.json.gz');
  const start = contentOf('start.json.gz', packWorld(engine.simulation.closed()));
  const { problems } = await importedLabs.add({ files: { ...small, 'lab.yaml': yaml, 'start.json.gz': start } });
  expect([problems, engine.world.lab?.id]).toEqual([[], expect.stringMatching(/^small@/)]);
  expect(rehearsalView(engine.world)?.name).toBe('shop');
});
