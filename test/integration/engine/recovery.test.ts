import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { handIn } from '../../../src/engine/class/hand-in';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { leaveLab } from '../../../src/engine/clusters/switching';
import type { TaskResult } from '../../../src/engine/drills/task-result';
import { Engine } from '../../../src/engine/engine';
import { EngineHost } from '../../../src/engine/host';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { finish } from '../../../src/engine/labs/finish';
import { LatchWatcher } from '../../../src/engine/labs/latch-watcher';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { readStoredWork, recoverWork } from '../../../src/engine/persistence/saved-work';
import { TestStore } from '../../../src/engine/persistence/teststore';
import type { StoredData } from '../../../src/engine/persistence/world-store';
import { replay } from '../../../src/engine/replay/replay';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { readFileIfThere } from '../../../src/machine/files';
import type { World } from '../../../src/world/world';

const PATIENT = { timeout: 40_000, interval: 5 };
/** The shell turns on bracketed paste with each prompt. */
const PROMPT = '\x1b[?2004h';
const LAB = {
  'lab.yaml': `id: notes
title: { ko: 메모, en: Notes }
world: ready
machines: [node1, node2]
goals:
  - id: note
    text: { ko: 메모, en: A note }
    checks: [{ probe: { machine: node2, run: test -s /tmp/note }, otherwise: { ko: 없음, en: Missing } }]
`,
  'ko.md': '메모',
  'en.md': 'Notes',
  'solution.sh': 'node2# date > /tmp/note\n',
};

function storeWith(values: Partial<StoredData>): TestStore {
  const store = new TestStore();
  Object.assign(store.values, values);
  return store;
}

async function openTab(store = new TestStore()) {
  let screen = '';
  const results: TaskResult[] = [];
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'ready' };
  const engine = new Engine({
    ...options,
    wallClock: realWallClock(),
    seed: () => 1,
    emit(notice) {
      if (notice.kind === 'terminal.output') screen += notice.data;
      if (notice.kind === 'task.result') results.push(notice.result);
    },
  });
  const host = new EngineHost(engine, options, () => {});
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  await new ImportedLabs(engine, store).restore();

  async function logIn() {
    screen = '';
    await engine.openTerminal(1, 'node1', 80, 24);
    await vi.waitFor(() => expect(screen).toContain(PROMPT), PATIENT);
  }

  return {
    engine,
    results,
    logIn,
    async type(data: string, awaited = PROMPT) {
      if (engine.terminals.states.length === 0) await logIn();
      screen = '';
      await host.receive({ notice: { kind: 'terminal.input', terminal: 1, data } });
      await vi.waitFor(() => expect(screen).toContain(awaited), PATIENT);
      return screen;
    },
    /** Returns what is stored at this instant. */
    kill() {
      void engine.close();
      return storeWith(store.values);
    },
  };
}

const fileOf = (world: World, machine: string, path: string) => readFileIfThere(world.machines[machine]!, path) ?? '';
const noteOf = (world: World) => fileOf(world, 'node2', '/tmp/note');
const STEPS = ['type', 'type', 'slow', 'undo', 'fork', 'switch', 'checkpoint'];

test.each([1, 2])(
  'a kill between any two writes keeps each command whose prompt was back (seed %d)',
  async (seed) => {
    const store = new TestStore();
    const { engine, type, logIn } = await openTab(store);
    const { lab, problems } = await new ImportedLabs(engine, store).add({ files: LAB });
    expect(problems).toEqual([]);

    // The note after each step. A kill may find the last that was acknowledged, or the one under way.
    const notes: string[] = [];
    const kills: { store: TestStore; step: number }[] = [];
    const write = store.write.bind(store);
    store.write = async (values) => {
      await new Promise((resolve) => setTimeout(resolve, 20));
      if (notes.length > 0) kills.push({ store: storeWith(store.values), step: notes.length - 1 });
      await write(values);
    };

    const [order = []] = await fc.sample(fc.shuffledSubarray(STEPS, { minLength: STEPS.length }), { seed, numRuns: 1 });
    let isRemote = false;
    for (const [at, step] of ['type', 'type', ...order, 'type'].entries()) {
      if (step === 'type' || step === 'slow') {
        // The command depends on an ssh session, a directory and a variable, none of which is in the world.
        if (!isRemote) {
          await type('ssh -o StrictHostKeyChecking=no node2\r', 'password:');
          await type('centos\r');
          await type('cd /tmp; name=note\r');
        }
        isRemote = true;
        const typing = type(`${step === 'slow' ? 'ping -c2 -i0.2 node1; ' : ''}echo ${at} >> $name\r`);
        if (step === 'slow') await engine.save();
        await typing;
        expect(noteOf(engine.world)).toBe(`${notes.at(-1) ?? ''}${at}\n`);
      } else if (step === 'checkpoint') await engine.save();
      else {
        if (step === 'undo') await engine.undo();
        if (step === 'fork') await engine.look('present', engine.world.now - 1).then(() => engine.fork());
        if (step === 'switch')
          await leaveLab(engine)
            .then(() => type('true\r'))
            .then(() => engine.openLab(lab!));
        await logIn();
        isRemote = false;
      }
      notes.push(noteOf(engine.world));
    }
    const last = storeWith(store.values);
    await engine.close();

    expect(kills.length).toBeGreaterThan(STEPS.length);
    for (const { store, step } of kills) {
      const saved = recoverWork(await readStoredWork(store), simulations)!;
      const { world, moment } = saved.world.lab ? saved : (await store.read(`lab/${lab}`))!;
      expect(notes.slice(step, step + 2)).toContain(noteOf(world));

      const { player } = await replay(moment!, {
        stage: stageOf(engine, simulations),
        pacing: 'recorded',
        observers: [],
      });
      expect(JSON.stringify(player.simulation.closed()) === JSON.stringify(world), `replay of step ${step}`).toBe(true);
    }

    const again = await openTab(last);
    await again.engine.persistence.restore(lab);
    expect(noteOf(again.engine.world)).toBe(notes.at(-1));
    await again.engine.undo();
    expect(noteOf(again.engine.world)).toBe(notes.at(-2));

    const result = await handIn(again.engine, stageOf(again.engine, simulations), 'Kim', true);
    expect(result).toMatchObject({ refused: null, score: { points: 1 } });
  },
  180_000,
);

test('a command that never ends is not run again', async () => {
  const first = await openTab();
  await first.type('echo kept > note; echo $((6*7)); while :; do :; done\r', '42');

  const second = await openTab(first.kill());
  expect(await second.type('cat note\r')).toContain('kept');
}, 120_000);

test('vi -r brings back text that was still being inserted, and asks which of two swap files to use', async () => {
  const first = await openTab();
  await first.type('vi note\r', '[New]');
  await first.type('ifirst', 'first');
  expect(first.engine.persistence.view.editors).toEqual(['node1# vi -r /root/note']);

  const second = await openTab(first.kill());
  expect(await second.type('vi -r\r')).toMatch(/1\. {4}\.note\.swp.*modified: YES/s);
  await second.type('vi -r note\r', 'Recovery completed');
  await second.type('\rA second', 'first second');

  const third = await openTab(second.kill());
  await third.type('vi -r note\r', 'Enter number of swap file');
  await third.type('1\r', 'Using swap file ".note.swo"');
  await third.type('\r:wq\r');
  expect(fileOf(third.engine.world, 'node1', '/root/note')).toBe('first second\n');
  await third.type('vi -r other\r', 'E305: No swap file found for other');
}, 120_000);

test('a text without a name is recovered from .swp', async () => {
  const first = await openTab();
  await first.type('vi\r', '\x1b[?1049h');
  await first.type('inameless', 'nameless');
  await first.engine.persistence.snapshot();

  const second = await openTab(first.kill());
  await second.type('vi -r .swp\r', 'Original file "[No Name]"');
  await second.type('\r', 'nameless');
}, 120_000);

test('nano leaves its text beside the file, and the page is told where it cannot', async () => {
  const first = await openTab();
  await first.type('dnf -qy install nano; echo older > note.save; nano note\r', 'New File');
  await first.type('unsaved', 'unsaved');

  const second = await openTab(first.kill());
  expect(await second.type('cat note.save note.save.1\r')).toContain('older\r\nunsaved');

  await second.type('nano /missing/note\r', 'GNU nano');
  await second.type('unsaved', 'unsaved');
  expect(second.engine.persistence.view.editors).toEqual([null]);
}, 120_000);

test('an exam’s start and finish are written strictly, and its result waits for a page to take it', async () => {
  const text = { ko: '메모', en: 'Note' };
  const task = { kind: 'note', skill: 'files', isOwnKind: true };
  const files = {
    ...LAB,
    'lab.yaml': `${LAB['lab.yaml']}minutes: 10\ngradeAfterRestart: true\n`,
    'tasks.json': JSON.stringify({
      tasks: [{ ...task, goal: 'note', title: text, explanation: text, hint: text, solution: [] }],
    }),
  };
  const store = new TestStore();
  const first = await openTab(store);
  const { lab, problems } = await new ImportedLabs(first.engine, store).add({ files });
  expect(problems).toEqual([]);
  await vi.waitFor(
    () => expect(store.lastStrict?.marks?.[lab!]?.examEnds).toEqual({ '': expect.any(Number) }),
    PATIENT,
  );

  await finish(first.engine);
  await vi.waitFor(() => expect(first.results).toEqual([{ lab, tasks: [{ ...task, isSolved: false }] }]), PATIENT);
  expect(JSON.parse(store.lastStrict!.current!).lab.handedIn).toBeDefined();

  await leaveLab(first.engine);
  await first.engine.save();
  const second = await openTab(first.kill());
  expect(second.results).toEqual(first.results);

  second.engine.notice({ kind: 'task.recorded' });
  await second.engine.save();
  expect((await openTab(second.kill())).results).toEqual([]);
}, 120_000);

test('no latched goal is checked between the end of a command and its prompt', async () => {
  const store = new TestStore();
  const { engine, type } = await openTab(store);
  await engine.openLab(await engine.options.labs.add!(LAB));
  await type('true\r');

  const release = store.hold();
  const prompted = type('date > /tmp/a\r');
  const hasEnded = () => fileOf(engine.world, 'node1', '/tmp/a') && engine.terminals.states[0] === 'prompt';
  await vi.waitUntil(hasEnded, PATIENT);

  const check = vi.spyOn(LatchWatcher.prototype, 'check');
  const slices = vi.spyOn(engine.terminals, 'flush');
  onTestFinished(() => check.mockRestore());
  await vi.waitUntil(() => slices.mock.calls.length > 0, PATIENT);
  expect(check).not.toHaveBeenCalled();

  await release();
  await prompted;
  await vi.waitFor(() => expect(check).toHaveBeenCalled(), PATIENT);
});
